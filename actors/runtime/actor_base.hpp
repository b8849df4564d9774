#pragma once

#include <memory>
#include <string>
#include <utility>

#include <caf/all.hpp>

#include "actors/runtime/behavior.hpp"

/// Shared by all actors: their states, their start, and restarts of children.
namespace nacre {

/// Base of all actor states. For its status, a state defines `key()`, which distinguishes actors of
/// the same kind, `summary()`, one line for operators, and `details(out)`, the fields of a JSON
/// object. Handlers may only take long if the state defines `has_own_thread`.
struct actor_state {
  start_info_ptr origin;
  caf::actor_clock::time_point started;
  std::uint64_t handled = 0;

  /// Empty if a node has only one actor of this kind.
  std::string key() const { return {}; }
};

/// Base of the states of supervisors. `Key` identifies a child. Operators can see all supervised
/// actors, because the status lists `children`.
template <class Key>
struct supervising_state : actor_state, supervises_tag {
  explicit supervising_state(caf::local_actor* me) : children(me) {}

  /// The key of a child as text, for logs and the status. Other key types need their own.
  static const std::string& shown(const std::string& key) { return key; }

  supervisor<Key> children;
};

/// Call this when a child of a supervisor has stopped. If it failed, starts it again: immediately
/// after the first failure, later after a delay. The state has a handler for `Respawn`, a message
/// that contains only the child's key.
template <class Respawn, class State, class Self>
void respawn_failed(State& state, Self* self, const caf::down_msg& msg, runtime_context& runtime) {
  auto failed = state.children.on_down(msg, runtime.clock.steady());
  if (!failed)
    return;
  log_failure(failed->kind, state.shown(failed->key), failed->reason, failed->delay);
  ++runtime.restarts;
  if (failed->delay >= restart_delay::of_a_loop)
    runtime.keeps_failing.set({failed->kind, runtime.clock.steady()});
  Respawn respawn{failed->key};
  if (failed->delay.count() == 0)
    state.on(respawn);
  else
    self->delayed_send(self, failed->delay, std::move(respawn));
}

/// Whether no further message waits for the actor. Only for its own handlers.
inline bool is_mailbox_empty(caf::scheduled_actor* self) { return self->mailbox().empty(); }

/// Starts an actor with `state.start(context, args...)`.
/// @param context has the member `runtime`. The state must keep it
/// @returns its behaviour, which follows from its interface
template <class Self, class Context, class... Args>
typename Self::behavior_type start_actor(Self* self, start_info_ptr origin,
                                         std::shared_ptr<Context> context, Args&&... args) {
  auto& runtime = context->runtime;
  self->set_exception_handler(caf::scheduled_actor::exception_handler(error_of_exception));
  self->state.origin = std::move(origin);
  self->state.started = self->clock().now();
  self->state.start(std::move(context), std::forward<Args>(args)...);
  caf::detail::behavior_impl_ptr behavior(new interface_behavior<Self>(self, runtime), false);
  return {typename Self::behavior_type::unsafe_init(), caf::behavior(std::move(behavior))};
}

} // namespace nacre
