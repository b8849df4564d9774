#pragma once

#include <atomic>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Notices that the process was paused, from a gap between regular ticks. Has no clock: the caller
/// passes the time. One thread ticks, and any thread may ask.
class pause_detector {
public:
  /// A gap of more than this is a pause.
  static constexpr milliseconds standstill{2'000};
  /// The longest interval for ticks. A pause that is this much shorter may count too.
  static constexpr milliseconds tick_interval = standstill / 8;

  void start(steady_time now) { last_tick_ = now; }

  /// @returns the time since the previous tick
  milliseconds tick(steady_time now) {
    auto gap = now - last_tick_.load();
    if (gap > standstill)
      resumed_ = now;
    last_tick_ = now;
    return gap;
  }

  /// Whether events that arrive now may have happened during a pause. Also true before the first
  /// tick after it.
  bool is_catching_up(steady_time now) const {
    return now - last_tick_.load() > standstill || now - resumed_.load() < standstill;
  }

private:
  std::atomic<steady_time> last_tick_{never};
  std::atomic<steady_time> resumed_{never};
};

} // namespace nacre
