#pragma once

#include <algorithm>
#include <cstdint>

#include "actors/base/node_clock.hpp"

namespace nacre {

/// When an actor should look at a deadline of the wall clock, on the steady clock. It also looks
/// before the deadline, as the wall clock can be set, and afterwards, until its change is
/// published.
/// @param deadline_ms since 1970
inline steady_time next_look_at(std::int64_t deadline_ms, const node_clock& clock) {
  constexpr milliseconds interval{500};
  auto left = milliseconds(deadline_ms - to_ms(clock.surely_reached()));
  return clock.steady() + (left > milliseconds(0) ? std::min(left, interval) : interval);
}

} // namespace nacre
