#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of `draft_scheduler`: proposes to publish approved drafts whose time has come, while its
/// node is the leader.
struct draft_scheduler_state : actor_state {
  static constexpr const char* name = "draft-scheduler";

  explicit draft_scheduler_state(draft_scheduler_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const schedule_changed& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  void await_next_draft();
  std::size_t scheduled_drafts() const;

  draft_scheduler_actor::pointer self;
  node_context_ptr context;
  alarm timer;
  /// When the publish of a due draft was last proposed, by its id.
  std::map<std::uint64_t, steady_time> proposed;
};

draft_scheduler_actor::behavior_type
draft_scheduler(draft_scheduler_actor::stateful_pointer<draft_scheduler_state> self,
                node_context_ptr context, start_info_ptr origin);

} // namespace nacre
