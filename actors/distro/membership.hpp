#pragma once

#include <optional>

#include "actors/cluster/cluster_context.hpp"
#include "actors/distro/member_table.hpp"
#include "actors/distro/record_check.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `membership` (Nacos `ServerMemberManager`). Collects in a `member_table` what this node
/// learns about the other members, and publishes a new `cluster_view` after each change.
///
/// It also decides when a starting node may serve. If a member has data, the node loads that first.
/// If all members that respond refuse the node, it waits. If no member responds, it starts alone
/// after a while.
struct membership_state : supervising_state<std::string> {
  static constexpr const char* name = "membership";

  explicit membership_state(membership_actor::pointer me) : supervising_state(me), self(me) {}

  void start(node_context_ptr context);

  void on(const members_listed& msg);
  void on(const peer_heard& msg);
  void on(const peer_left& msg);
  void on(const drain_reported& msg);
  void on(const condition_reported& msg);
  void on(const link_changed& msg);
  void on(const peer_introduced& msg);
  void on(const removals_reported& msg);
  void on(const outbid_incarnation& msg);
  void on(const load_ended& msg);
  caf::result<left_cluster> on(const leave_cluster& msg);
  void on(const caf::tick_atom& msg);
  void on(const respawn_peer& msg);

  std::string key() const { return context->cluster->self; }
  std::string summary() const;
  void details(json_writer& out) const;

private:
  void on_down(const caf::down_msg& msg);
  void on_exit(const caf::exit_msg& msg);
  void spawn_peer(const cluster_peer_ptr& peer);
  /// Starts and stops `distro_peer` actors, so that there is one for each other member.
  void update_peers();
  void add_peer(const member& what);
  void remove_peer(const cluster_peer_ptr& peer);
  /// Publishes the view if it has changed, and notifies the client shards and `health_check` if it
  /// concerns them.
  void review();
  void schedule_tick();
  void notify_others(const cluster_changed& what);
  void follow_clocks();
  void check_writes(steady_time now);
  void load_if_needed();
  /// Stops serving if the cluster no longer accepts this node, and loads the data again once it
  /// does.
  void check_refusals();
  void report_removals(cluster_peer& to) const;
  milliseconds load_patience() const;
  /// Ignores the current load. The search for a peer with data starts again.
  void stop_loading();
  /// Stops serving until the cluster's data is loaded again.
  void rejoin();
  void become_loaded(std::string_view how);

  membership_actor::pointer self;
  node_context_ptr context;
  std::optional<member_table> table;
  /// Since when it has been looking for a peer with data.
  steady_time waiting_since{};
  /// The member that this node waits for before it starts. Used to log it only once.
  std::string awaited;
  /// The peer whose data is being loaded. Empty if none.
  std::string loading_from;
  /// Bucket from which the next load continues.
  std::uint32_t load_position = 0;
  /// The common time minus the steady clock, at the last look.
  milliseconds time_offset{0};
  /// When this node could last write replicated data.
  steady_time could_write{};
  record_check records;
};

membership_actor::behavior_type
membership(membership_actor::stateful_pointer<membership_state> self, node_context_ptr context,
           start_info_ptr origin);

} // namespace nacre
