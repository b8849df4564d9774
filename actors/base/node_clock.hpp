#pragma once

#include <algorithm>
#include <atomic>
#include <functional>
#include <optional>

#include "actors/base/hybrid_clock.hpp"
#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Clocks that differ by less count as equal.
inline constexpr milliseconds clock_tolerance{2'000};

/// The result of comparing the wall clocks of three or more members. If more than half of them
/// agree on a time, both fields have it.
struct clock_opinion {
  wall_time earliest{};
  wall_time latest{};
  bool has_majority = false;
  /// Most voters have not been heard yet.
  bool is_premature = false;
};

/// The clocks of one node. Thread-safe.
class node_clock {
public:
  explicit node_clock(clock_source source) : source_(std::move(source)) {}

  /// For display and for times in responses. It may jump.
  wall_time wall() const { return source_.wall(); }

  /// For decisions and stored times: the wall clock, unless most members agree on another time.
  /// Unlike the common time, it can go back when their clocks are corrected.
  wall_time agreed() const {
    auto own = wall();
    auto offset = majority_offset_.load();
    if (offset == unknown)
      return own;
    auto most = at_offset(offset);
    return abs(own - most) <= clock_tolerance ? own : most;
  }

  // As `agreed`, but while the members disagree, these two let no deadline end early.

  /// For checking a deadline: the slowest clock.
  /// @param behind_max how far it may be behind this node's clock
  wall_time surely_reached(milliseconds behind_max = milliseconds::max()) const {
    auto offset = earliest_offset_.load();
    if (offset == unknown)
      return agreed();
    auto own = wall();
    return own - std::clamp(own - at_offset(offset), milliseconds(0), behind_max);
  }

  /// For setting a deadline: the fastest clock.
  wall_time maybe_reached() const {
    auto offset = latest_offset_.load();
    return offset == unknown ? agreed() : std::max(wall(), at_offset(offset));
  }

  /// The node has just started, and can't know yet whether its clock is wrong. So it must do
  /// nothing for a deadline that can't be undone.
  bool awaits_others() const { return awaits_others_; }

  /// @param now the time of the steady clock at which the opinion holds
  void follow(const std::optional<clock_opinion>& x, steady_time now) {
    bool is_disputed = x && !x->has_majority;
    // In this order, so that a reader never finds all unknown in between.
    if (!is_disputed)
      majority_offset_ = x ? to_ms(x->earliest) - to_ms(now) : unknown;
    earliest_offset_ = is_disputed ? to_ms(x->earliest) - to_ms(now) : unknown;
    latest_offset_ = is_disputed ? to_ms(x->latest) - to_ms(now) : unknown;
    if (is_disputed)
      majority_offset_ = unknown;
    awaits_others_ = x && x->is_premature;
  }

  /// As `wall`, for the steps of traces.
  std::chrono::microseconds precise_wall() const { return source_.precise_wall(); }

  /// The wall clock at an earlier time of the steady clock.
  wall_time wall(steady_time then) const { return wall() - (steady() - then); }

  /// For leases, timeouts and delays. It never jumps.
  steady_time steady() const { return source_.steady(); }

  /// Reading it may move it forward.
  mutable hybrid_clock common;

private:
  static constexpr std::int64_t unknown = INT64_MIN;

  wall_time at_offset(std::int64_t ms) const {
    return wall_time(milliseconds(to_ms(steady()) + ms));
  }

  const clock_source source_;
  /// The time of the `clock_opinion` minus the steady clock, so that it outlasts a jump of `wall`.
  std::atomic<std::int64_t> majority_offset_{unknown};
  std::atomic<std::int64_t> earliest_offset_{unknown};
  std::atomic<std::int64_t> latest_offset_{unknown};
  std::atomic<bool> awaits_others_{false};
};

} // namespace nacre
