#pragma once

#include <ctime>
#include <functional>

#include "protocol/time.hpp"

/// The clocks of the machine. Actors use `node_clock` instead, which tests can control.
namespace nacre {

inline wall_time wall_now() {
  using namespace std::chrono;
  return wall_time(duration_cast<milliseconds>(system_clock::now().time_since_epoch()));
}

inline steady_time steady_now() {
  using namespace std::chrono;
  return steady_time(duration_cast<milliseconds>(steady_clock::now().time_since_epoch()));
}

/// Since 1970.
inline std::chrono::microseconds precise_wall_now() {
  using namespace std::chrono;
  return duration_cast<microseconds>(system_clock::now().time_since_epoch());
}

inline std::chrono::nanoseconds precise_steady_now() {
  return std::chrono::steady_clock::now().time_since_epoch();
}

/// The time of the machine's last clock tick, which is a few milliseconds old at most. Much cheaper
/// than `steady_now`.
inline steady_time steady_tick() {
  timespec x{};
  clock_gettime(CLOCK_MONOTONIC_COARSE, &x);
  return steady_time(
    milliseconds(static_cast<std::int64_t>(x.tv_sec) * 1000 + x.tv_nsec / 1'000'000));
}

/// The source of a node's time: the clocks of the machine, or those of a test.
struct clock_source {
  std::function<wall_time()> wall = wall_now;
  std::function<steady_time()> steady = steady_now;
  std::function<std::chrono::microseconds()> precise_wall = precise_wall_now;
};

} // namespace nacre
