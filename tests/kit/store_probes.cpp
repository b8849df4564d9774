#include "tests/kit/store_probes.hpp"

namespace nacre {

void note_path(store_path x) { ++test::store_paths_taken()[x]; }

namespace test {

std::map<store_path, std::uint64_t>& store_paths_taken() {
  thread_local std::map<store_path, std::uint64_t> counts;
  return counts;
}

} // namespace test
} // namespace nacre
