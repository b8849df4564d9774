#pragma once

#include <functional>

#include "actors/base/clocks.hpp"
#include "actors/base/hybrid_clock.hpp"

namespace nacre {

/// The source of a node's time: the clocks of the machine, or those of a test.
struct clock_source {
  std::function<wall_time()> wall = wall_now;
  std::function<steady_time()> steady = steady_now;
  std::function<std::chrono::microseconds()> precise_wall = precise_wall_now;
};

/// The clocks of one node. Thread-safe.
class node_clock {
public:
  explicit node_clock(clock_source source) : source_(std::move(source)) {}

  /// For display and for times in responses. It may jump.
  wall_time wall() const { return source_.wall(); }

  /// The same for the steps of traces.
  std::chrono::microseconds precise_wall() const { return source_.precise_wall(); }

  /// The wall clock at an earlier time of the steady clock.
  wall_time wall(steady_time then) const { return wall() - (steady() - then); }

  /// For leases, timeouts and delays. It never jumps.
  steady_time steady() const { return source_.steady(); }

  /// Reading it may move it forward.
  mutable hybrid_clock common;

private:
  const clock_source source_;
};

} // namespace nacre
