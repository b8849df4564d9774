#pragma once

#include <algorithm>
#include <cstdint>

#include "actors/base/node_clock.hpp"

namespace nacre {

/// Returns the time of the next check of a wall clock deadline. Checks repeat before the deadline,
/// because the wall clock can be set. They continue after it, until the change is published.
/// @param deadline_ms since 1970
inline steady_time next_look_at(std::int64_t deadline_ms, const node_clock& clock) {
  constexpr milliseconds interval{500};
  auto left = milliseconds(deadline_ms - to_ms(clock.surely_reached()));
  return clock.steady() + (left > milliseconds(0) ? std::min(left, interval) : interval);
}

} // namespace nacre
