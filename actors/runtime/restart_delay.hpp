#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Decides how long a supervisor waits before it restarts a failed actor. The first restart is
/// immediate. The delay grows with each failure that follows within a minute of the last one.
class restart_delay {
public:
  /// An actor that has to wait this long is in a loop of failures.
  static constexpr milliseconds of_a_loop{200};
  static constexpr milliseconds delay_max{5'000};

  std::chrono::milliseconds next(steady_time now) {
    if (failures_ > 0 && now - last_ > forget_after)
      failures_ = 0;
    last_ = now;
    ++restarts_;
    delay_ = failures_++ == 0
               ? milliseconds(0)
               : std::min(delay_max, milliseconds(50ll << std::min(failures_ - 2, 10u)));
    return delay_;
  }

  /// Until when another failure would have to wait longer than `of_a_loop`.
  steady_time loops_until() const { return delay_ >= of_a_loop ? last_ + forget_after : never; }

  /// Number of restarts so far.
  std::uint32_t restarts() const { return restarts_; }

private:
  static constexpr milliseconds forget_after{60'000};

  steady_time last_{};
  milliseconds delay_{};
  std::uint32_t failures_ = 0;
  std::uint32_t restarts_ = 0;
};

} // namespace nacre
