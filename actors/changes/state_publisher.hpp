#pragma once

#include <deque>
#include <map>
#include <string>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `state_publisher`: makes committed changes visible to queries, in the order of the Raft
/// log. It is the only writer of the `metadata_store`, and passes changes of persistent instances
/// on to their `client_shard`.
struct state_publisher_state : actor_state {
  static constexpr const char* name = "state-publisher";
  /// Replacing the whole state means looking at everything that is published.
  static constexpr bool has_own_thread = true;

  explicit state_publisher_state(state_publisher_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(entries_committed& msg);
  void on(const set_local_switch& msg);
  void on(const part_is_seen& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// Publishes the next part of `pending`, unless the previous one is not visible yet.
  void publish_part();
  void publish_effect(entries_committed::effect& x, const ticket_ptr& visible);

  /// For everything that is published, the change that would remove it, by its subject.
  std::map<std::string, replicated::change> removals_of_everything() const;

  state_publisher_actor::pointer self;
  node_context_ptr context;
  /// Committed changes that are not published yet, in order.
  std::deque<entries_committed> pending;
  /// While a whole state is being published: the removals of what it does not contain.
  std::map<std::string, replicated::change> stale;
  bool is_publishing = false;
};

state_publisher_actor::behavior_type
state_publisher(state_publisher_actor::stateful_pointer<state_publisher_state> self,
                node_context_ptr context, start_info_ptr origin);

} // namespace nacre
