#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <utility>

#include "actors/runtime/cell.hpp"
#include "actors/runtime/clocks.hpp"
#include "actors/runtime/message_meter.hpp"
#include "actors/runtime/stall_log.hpp"

namespace nacre {

/// The last failure of an actor that fails again and again.
struct repeated_failure {
  std::string kind;
  steady_time at = never;
};

/// The time of a node's actors, and what is recorded about their messages and failures. Any thread.
struct runtime_context {
  explicit runtime_context(clock_source source = {}) : clock(std::move(source)) {}

  const clock_source clock;
  message_meter messages;
  stall_log stalls;
  /// Restarts of failed actors.
  std::atomic<std::uint64_t> restarts{0};
  cell<repeated_failure> keeps_failing;
};

} // namespace nacre
