#include "protocol/sites/site_age.hpp"

#include <doctest/doctest.h>

#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("site age");

using namespace nacre;
using namespace nacre::test;

namespace {

/// A follower that asks once per second.
struct polled_site {
  void answers(std::int64_t seconds, bool keeps_old_lists = false) {
    for (; seconds > 0; --seconds) {
      now_ms += 1'000;
      age.note_answer(at(now_ms));
      age.note_complete(at(now_ms), at(now_ms), keeps_old_lists);
    }
  }

  void fails(std::int64_t seconds) {
    age.note_failure(at(now_ms));
    now_ms += seconds * 1'000;
    age.update(at(now_ms));
  }

  std::string state() const { return std::string(to_string(age.freshness())); }

  site_age age{at(0)};
  std::int64_t now_ms = 0;
};

} // namespace

TEST_CASE("a site is loading until its first lists arrive, for at most 20 s") {
  polled_site soon, late;
  soon.fails(15);
  CHECK(soon.state() == "loading");
  soon.answers(1);
  CHECK(soon.state() == "current");
  late.fails(21);
  CHECK(late.state() == "stale");
  late.answers(30);
  CHECK(late.state() == "stale");
  late.answers(1);
  CHECK(late.state() == "current");
}

TEST_CASE("a stale site is current again with the first answer after 30 s without trouble") {
  polled_site x;
  x.answers(1);
  x.fails(20);
  CHECK(x.state() == "current");
  x.fails(1);
  x.answers(30);
  x.fails(3);
  CHECK(x.state() == "stale");
  x.answers(1);
  CHECK(x.state() == "current");
}

TEST_CASE("outages add up until 30 s have passed without one") {
  polled_site x;
  x.answers(1);
  x.fails(12);
  x.answers(31);
  x.fails(12);
  x.answers(29);
  CHECK(x.state() == "current");
  x.fails(8);
  CHECK(x.state() == "stale");
  for (int i = 0; i < 5; ++i) {
    x.answers(25);
    CHECK(x.state() == "stale");
    x.fails(5);
  }
  x.answers(31);
  CHECK(x.state() == "current");
}

TEST_CASE("short failures and slow answers are no outages") {
  polled_site x;
  for (int i = 0; i < 20; ++i) {
    x.answers(1);
    x.fails(3);
    x.answers(1);
    x.now_ms += 15'000;
  }
  x.answers(1);
  CHECK(x.state() == "current");
}

TEST_CASE("lists from before a restart keep a stale site stale, and a current one current") {
  polled_site x;
  x.answers(1);
  x.fails(10);
  x.answers(60, true);
  CHECK(x.state() == "current");
  x.fails(21);
  x.answers(60, true);
  CHECK(x.state() == "stale");
  x.answers(1);
  CHECK(x.state() == "current");
}

TEST_SUITE_END();
