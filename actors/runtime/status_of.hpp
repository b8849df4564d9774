#pragma once

#include <chrono>
#include <type_traits>

#include "actors/runtime/status.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

/// The answer of an actor to a status request, with its children if it is a supervisor.
template <class Self>
actor_status status_of(Self* self, const status_request& msg) {
  auto& state = self->state;
  using state_type = std::decay_t<decltype(state)>;
  actor_status status;
  status.id = self->id();
  status.kind = state_type::name;
  status.mailbox_length = self->mailbox().size();
  status.messages_handled = state.handled;
  if (msg.numbers_only)
    return status;
  status.key = state.key();
  status.summary = state.summary();
  if (state.origin) {
    status.parent = state.origin->parent;
    status.restarts = state.origin->restarts;
    status.last_failure = state.origin->last_failure;
    status.last_failure_at = state.origin->last_failure_at;
    status.loops_until = state.origin->loops_until;
  }
  status.age_ms =
    std::chrono::duration_cast<std::chrono::milliseconds>(self->clock().now() - state.started)
      .count();
  if (msg.detailed) {
    json_writer out;
    out.begin_object();
    state.details(out);
    out.end_object();
    status.details = out.take();
  }
  if constexpr (kind_of<state_type>.supervises)
    status.children =
      state.children.report(msg.children, [&](auto& key) { return state.shown(key); });
  return status;
}

} // namespace nacre
