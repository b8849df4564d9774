#pragma once

#include "actors/base/gauge.hpp"
#include "actors/base/refusal_counter.hpp"

namespace nacre {

/// The jobs of one queue, or of several together. Any thread.
struct queue_load {
  gauge waiting;
  refusal_counter refused;
};

} // namespace nacre
