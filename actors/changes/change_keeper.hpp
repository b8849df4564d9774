#pragma once

#include <cstdint>
#include <string>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `change_keeper`: decides whether a change of replicated data may be proposed to the
/// `store`. It checks the change against the published state and the limits of this node, and
/// writes nothing itself.
struct change_keeper_state : actor_state {
  static constexpr const char* name = "change-keeper";
  /// Checking many overrides takes time.
  static constexpr bool has_own_thread = true;

  explicit change_keeper_state(change_keeper_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(propose& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  outcome check(propose& msg) const;

  change_keeper_actor::pointer self;
  node_context_ptr context;
  std::uint64_t proposed = 0;
  std::uint64_t refused = 0;
};

change_keeper_actor::behavior_type
change_keeper(change_keeper_actor::stateful_pointer<change_keeper_state> self,
              node_context_ptr context, start_info_ptr origin);

} // namespace nacre
