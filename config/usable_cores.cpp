#include "config/usable_cores.hpp"

#include "config/cgroup_limits.hpp"

#include <algorithm>
#include <cerrno>
#include <memory>

#include <sched.h>

namespace nacre {

namespace {

/// Reads the CPU affinity. The kernel rejects a set that is smaller than its own, so this tries
/// larger ones.
std::size_t allowed_cores() {
  constexpr int cores_max = 1 << 20;
  for (int count = CPU_SETSIZE; count <= cores_max; count *= 2) {
    std::unique_ptr<cpu_set_t, void (*)(cpu_set_t*)> cores(CPU_ALLOC(count),
                                                           [](cpu_set_t* x) { CPU_FREE(x); });
    auto bytes = CPU_ALLOC_SIZE(count);
    if (cores && sched_getaffinity(0, bytes, cores.get()) == 0)
      return CPU_COUNT_S(bytes, cores.get());
    if (errno != EINVAL)
      break;
  }
  return 1;
}

} // namespace

std::size_t usable_cores() {
  return std::max<std::size_t>(1, std::min(allowed_cores(), read_cgroup_limits().cores));
}

std::size_t planned_cores(std::size_t usable) {
  constexpr std::size_t cores_max = 16;
  return std::min(usable, cores_max);
}

} // namespace nacre
