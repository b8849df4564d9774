#pragma once

#include <cstddef>

namespace nacre {

/// The number of cores that the process may use, at least 1. This takes into account its CPU
/// affinity and the CPU time that its control groups allow.
std::size_t usable_cores();

/// The number of cores from which the default numbers of threads follow. More threads would only
/// need descriptors and memory.
std::size_t planned_cores(std::size_t usable = usable_cores());

} // namespace nacre
