#include <doctest/doctest.h>

#include <set>
#include <thread>
#include <vector>

#include "actors/base/hybrid_clock.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("hybrid clock");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

struct set_clock : hybrid_clock {
  set_clock(wall_time wall, steady_time now) { agree(wall, wall, now); }
};

wall_time time_at(const hybrid_clock& x, std::int64_t ms) {
  return hybrid_clock::time_of(x.now(at(ms)));
}

} // namespace

TEST_CASE("timestamps increase even if the clock stops or goes back") {
  set_clock clock(wall_at(1'000'000), at(0));
  std::int64_t last = 0;
  for (std::int64_t ms : {10, 10, 10, 11, 5, 0, 5, 12}) {
    auto stamp = clock.next(at(ms));
    CHECK(stamp > last);
    last = stamp;
  }
}

TEST_CASE("a timestamp is the wall-clock time at the start plus the elapsed time") {
  set_clock clock(wall_at(1'000'000), at(500));
  CHECK(hybrid_clock::time_of(clock.now(at(500))) == wall_at(1'000'000));
  CHECK(hybrid_clock::time_of(clock.next(at(700))) == wall_at(1'000'200));
}

TEST_CASE("a new timestamp is higher than the one that it must follow") {
  set_clock clock(wall_at(1'000), at(0));
  auto of_another = set_clock(wall_at(9'000), at(0)).next(at(0));
  auto stamp = clock.next(at(0), of_another);
  CHECK(stamp > of_another);
  CHECK(clock.next(at(0)) > stamp); // all later timestamps are higher too
}

TEST_CASE("two nodes never create the same timestamp") {
  std::set<std::int64_t> stamps;
  for (std::size_t number : {0, 1, 2, 1'023}) {
    set_clock clock(wall_at(1'000), at(0));
    clock.set_number(number);
    for (int i = 0; i < 1'000; ++i)
      CHECK(stamps.insert(clock.next(at(i / 100))).second);
  }
}

TEST_CASE("a later time of another node is taken, and returns to the wall clocks slowly") {
  set_clock slow(wall_at(1'000), at(0));
  auto heard = set_clock(wall_at(5'000), at(0)).next(at(10));
  slow.observe(heard, at(20));
  CHECK(time_at(slow, 20) == wall_at(5'009));
  CHECK(slow.next(at(20)) > heard);
  CHECK(time_at(slow, 1'020) == wall_at(5'999));
  CHECK(slow.lead(at(1'020)) == 3'979ms);
  CHECK(time_at(slow, 500'000) == wall_at(501'000));
  CHECK(slow.lead(at(500'000)) == 0ms);
}

TEST_CASE("the time follows wall clocks forward, but never back") {
  set_clock clock(wall_at(1'000), at(0));
  clock.agree(wall_at(60'000), wall_at(60'000), at(100));
  CHECK(time_at(clock, 100) == wall_at(60'000));
  clock.agree(wall_at(1'200), wall_at(1'200), at(200));
  CHECK(time_at(clock, 200) == wall_at(60'099));
}

TEST_CASE("a node tells no time before it knows one") {
  hybrid_clock clock;
  clock.restore({wall_at(9'000), 0ms}, at(0));
  CHECK(clock.told(at(0)) == hybrid_clock::unset);
  CHECK_FALSE(clock.saved(at(0)));
  clock.observe(hybrid_clock::unset, at(0));
  CHECK_FALSE(clock.is_set());
}

TEST_CASE("after a restart, the time continues where other nodes may have left it") {
  hybrid_clock clock;
  clock.restore({wall_at(700'000), 600s}, at(0));
  SUBCASE("100 s later") {
    clock.agree(wall_at(200'000), wall_at(200'000), at(0));
    CHECK(time_at(clock, 0) == wall_at(799'000));
  }
  SUBCASE("when the lead is over") {
    clock.agree(wall_at(90'000'000), wall_at(90'000'000), at(0));
    CHECK(time_at(clock, 0) == wall_at(90'000'000));
  }
  SUBCASE("with wall clocks that were days behind") {
    clock.restore({wall_at(900'000'000), 800'000s}, at(0));
    clock.agree(wall_at(900'000'000), wall_at(900'000'000), at(0));
    CHECK(clock.lead(at(0)) == 1h);
  }
  SUBCASE("with wall clocks that went back") {
    clock.agree(wall_at(5'000), wall_at(5'000), at(0));
    CHECK(time_at(clock, 0) == wall_at(702'000));
  }
  SUBCASE("with one of them, in a running cluster") {
    clock.observe(set_clock(wall_at(700'501), at(0)).now(at(0)), at(0));
    clock.agree(wall_at(5'000), wall_at(100'500), at(0));
    CHECK(time_at(clock, 0) == wall_at(700'500));
  }
}

TEST_CASE("a timestamp from the past changes nothing") {
  set_clock clock(wall_at(5'000), at(0));
  auto before = clock.now(at(10));
  clock.observe(set_clock(wall_at(1'000), at(0)).next(at(0)), at(10));
  CHECK(clock.now(at(10)) == before);
}

TEST_CASE("threads get different, increasing timestamps at the same time") {
  set_clock clock(wall_at(1'000), at(0));
  std::vector<std::vector<std::int64_t>> of_thread(4);
  std::vector<std::thread> threads;
  for (auto& stamps : of_thread)
    threads.emplace_back([&clock, &stamps] {
      for (int i = 0; i < 5'000; ++i)
        stamps.push_back(clock.next(at(0)));
    });
  for (auto& thread : threads)
    thread.join();
  std::set<std::int64_t> all;
  for (auto& stamps : of_thread) {
    CHECK(std::is_sorted(stamps.begin(), stamps.end()));
    all.insert(stamps.begin(), stamps.end());
  }
  CHECK(all.size() == 20'000);
}

TEST_SUITE_END();
