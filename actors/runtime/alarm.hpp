#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

#include <caf/all.hpp>

#include "actors/runtime/clocks.hpp"
#include "actors/runtime/local_message.hpp"

namespace nacre {

/// Sent by an `alarm` to its actor.
struct timer_fired {
  std::uint64_t number = 0;
};

/// A timer that can be moved and cancelled. CAF can't cancel delayed messages, so messages of
/// earlier settings still arrive. Their numbers show that they are outdated.
class alarm {
public:
  /// Sends a `Message` at `due`. Does nothing if the alarm is already set to a time up to `due +
  /// tolerance`. The tolerance lets several tasks share one message.
  template <class Message = timer_fired, class Self>
  void set(Self* self, steady_time due, steady_time now, milliseconds tolerance = milliseconds(0)) {
    auto at = std::max(due, now);
    if (set_for_ && *set_for_ <= at + tolerance)
      return;
    set_for_ = at;
    self->delayed_send(self, at - now, Message{++number_});
  }

  /// Like `set`, for a time that is `delay` from now.
  void set_after(auto* self, milliseconds delay, steady_time now) { set(self, now + delay, now); }

  /// Whether `msg` belongs to the current setting. If so, the alarm is no longer set. Otherwise,
  /// ignore `msg`.
  bool rings(const auto& msg) {
    if (msg.number != number_ || !set_for_)
      return false;
    set_for_.reset();
    return true;
  }

  void cancel() { set_for_.reset(); }

private:
  std::uint64_t number_ = 0;
  std::optional<steady_time> set_for_;
};

} // namespace nacre
