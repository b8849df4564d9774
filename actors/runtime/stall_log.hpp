#pragma once

#include <cstdint>
#include <deque>
#include <mutex>
#include <string>
#include <vector>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Work that blocked an I/O thread or an actor thread for too long, so that other work had to wait.
/// Thread-safe.
class stall_log {
public:
  static constexpr milliseconds threshold{20};

  struct stall {
    std::string what;
    milliseconds lasted{};
    wall_time at{};
  };

  void note(std::string what, milliseconds lasted, wall_time at);

  /// The most recent stalls, the newest last.
  std::vector<stall> recent() const;
  /// Number of stalls since the start of the node.
  std::uint64_t count() const;

private:
  static constexpr std::size_t kept_max = 50;

  mutable std::mutex lock_;
  std::deque<stall> recent_;
  std::uint64_t count_ = 0;
  wall_time told_{};
};

/// Measures how long a piece of work blocks its thread, with a precision of a few milliseconds.
class work_timer {
public:
  milliseconds elapsed() const { return steady_tick() - began_; }

  bool is_stall() const { return elapsed() >= stall_log::threshold; }

private:
  const steady_time began_ = steady_tick();
};

} // namespace nacre
