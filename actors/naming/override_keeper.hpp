#pragma once

#include <map>
#include <string>
#include <utility>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of `override_keeper`: lists the overrides of instances. It proposes to remove those whose
/// end has come, and those whose instances were removed long ago.
struct override_keeper_state : actor_state {
  static constexpr const char* name = "override-keeper";
  /// Looking for expired overrides takes time.
  static constexpr bool has_own_thread = true;

  explicit override_keeper_state(override_keeper_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const describe_overrides& msg);
  void on(const schedule_changed& msg);
  void on(const timer_fired& msg);
  void on(const caf::tick_atom& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  void await_next_end();
  /// Proposes to remove the overrides whose end has come.
  void end_overrides();
  /// Proposes to remove overrides whose instances were removed long ago.
  /// @param is_sure whether an instance that this node lacks is really absent
  void expire_overrides(const service_ref& service, bool is_sure);

  override_keeper_actor::pointer self;
  node_context_ptr context;
  alarm timer;
  /// Since when the instance of an override is known to be absent, by service and id.
  std::map<std::pair<service_ref, std::string>, steady_time> absent_since;
};

override_keeper_actor::behavior_type
override_keeper(override_keeper_actor::stateful_pointer<override_keeper_state> self,
                node_context_ptr context, start_info_ptr origin);

} // namespace nacre
