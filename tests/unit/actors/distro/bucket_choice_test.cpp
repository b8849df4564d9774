#include "actors/distro/bucket_choice.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("bucket choice");

using namespace nacre;
using buckets = std::deque<std::uint32_t>;

TEST_CASE("with few records, all buckets that differ are listed at once") {
  auto chosen = bucket_choice().next({1, 2, 3, 4}, {1, 0, 3, 0}, 4);
  CHECK(chosen.differing == 2);
  CHECK(chosen.to_list == buckets{1, 3});
}

TEST_CASE("buckets with changes on their way take turns") {
  bucket_choice choice;
  CHECK(choice.next({1, 1, 1}, {0, 0, 0}, 2).to_list == buckets{0, 1});
  CHECK(choice.next({2, 2, 2}, {0, 0, 0}, 2).to_list == buckets{2, 0});
  CHECK(choice.next({3, 3, 3}, {0, 0, 0}, 2).differing == 3);
}

TEST_CASE("a difference that lasts is always listed, also if other records of its bucket change") {
  bucket_choice choice;
  CHECK(choice.next({1, 1, 1}, {0, 0, 0}, 0).to_list.empty());
  auto chosen = choice.next({1, 2, 9}, {0, 0, 8}, 0);
  CHECK(chosen.to_list == buckets{0, 2});
  CHECK(chosen.has_lasted);
}

TEST_SUITE_END();
