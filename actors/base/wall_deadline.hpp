#pragma once

#include <algorithm>
#include <cstdint>

#include "actors/base/node_clock.hpp"

namespace nacre {

/// When an actor should look at a deadline of the wall clock, on the steady clock. It looks again
/// and again after the deadline, until the change that it has proposed is published.
/// @param deadline_ms since 1970
inline steady_time next_look_at(std::int64_t deadline_ms, const node_clock& clock) {
  constexpr milliseconds retry{500};
  constexpr milliseconds wait_max{5'000}; // the wall clock can be set meanwhile
  auto left = milliseconds(deadline_ms - to_ms(clock.surely_reached()));
  return clock.steady() + (left > milliseconds(0) ? std::min(left, wait_max) : retry);
}

} // namespace nacre
