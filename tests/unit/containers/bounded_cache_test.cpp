#include "containers/bounded_cache.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("bounded cache");

using namespace nacre;

namespace {

constexpr std::size_t cached_value_bytes = 10'000;

/// Reads the numbers below `count` in order, and adds the missing ones.
int hits_of_one_cycle(bounded_cache<int>& cache, int count) {
  int hits = 0;
  for (int i = 0; i < count; ++i)
    if (auto known = cache.find(std::to_string(i)))
      hits += *known == i ? 1 : 0;
    else
      cache.keep(std::to_string(i), std::make_shared<const int>(i), cached_value_bytes);
  return hits;
}

} // namespace

TEST_CASE("a cache with room drops nothing") {
  bounded_cache<int> cache(110 * cached_value_bytes);
  CHECK(hits_of_one_cycle(cache, 100) == 0);
  CHECK(hits_of_one_cycle(cache, 100) == 100);
}

TEST_CASE("a cache that is a little too small for a cycle still has most of it") {
  bounded_cache<int> cache(1'000 * cached_value_bytes);
  hits_of_one_cycle(cache, 1'200);
  auto hits = hits_of_one_cycle(cache, 1'200);
  CHECK(hits > 600);
  CHECK(hits <= 1'000);
}

TEST_CASE("a replaced value takes no room in a cache") {
  bounded_cache<int> cache(3 * cached_value_bytes);
  cache.keep("other", std::make_shared<const int>(-1), cached_value_bytes);
  for (int i = 0; i <= 100; ++i)
    cache.keep("same", std::make_shared<const int>(i), cached_value_bytes);
  CHECK(*cache.find("same") == 100);
  CHECK(cache.find("other"));
}

TEST_CASE("a value that exceeds the limit of a cache replaces all others") {
  bounded_cache<int> cache(3 * cached_value_bytes);
  hits_of_one_cycle(cache, 2);
  cache.keep("large", std::make_shared<const int>(7), 4 * cached_value_bytes);
  CHECK(cache.find("large"));
  CHECK(hits_of_one_cycle(cache, 2) == 0);
  CHECK(!cache.find("large"));
}
