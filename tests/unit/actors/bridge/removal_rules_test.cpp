#include "actors/bridge/removal_rules.hpp"

#include <doctest/doctest.h>

#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("removal rules of bridges");

using namespace nacre;
using namespace std::chrono_literals;
using doubt = removal_rules::doubt;
using test::at;

namespace {

/// Instances that are missing from the list of a connection that opened long ago.
removal_rules::evidence missing(std::size_t count) {
  removal_rules::evidence x;
  x.missing = count;
  x.open_since = at(0);
  return x;
}

constexpr std::int64_t later = 1'000'000;

} // namespace

TEST_CASE("usually, a missing instance is removed immediately") {
  removal_rules rules;
  CHECK(rules.judge(missing(1), 100, at(later)).removes());
}

TEST_CASE("a new connection may return incomplete lists") {
  removal_rules rules;
  auto x = missing(1);
  x.open_since = at(later - 89'999);
  auto verdict = rules.judge(x, 100, at(later));
  CHECK(verdict.why == doubt::new_connection);
  CHECK(verdict.look_again == at(later + 1));
  CHECK(rules.judge(x, 100, at(later + 1)).removes());
}

TEST_CASE("another server has to agree that a service has no instances") {
  removal_rules rules;
  auto x = missing(1);
  x.is_empty = true;
  CHECK(rules.judge(x, 100, at(later)).removes()); // there is none
  x.has_other_server = true;
  CHECK(rules.judge(x, 100, at(later)).why == doubt::empty_list);
  x.resolved = doubt::empty_list;
  CHECK(rules.judge(x, 100, at(later)).removes());
}

TEST_CASE("if a large part of all copies is missing, the removals wait, and then follow slowly") {
  removal_rules rules;
  for (int i = 0; i < 5; ++i)
    CHECK(rules.judge(missing(10), 200, at(later)).removes());
  auto verdict = rules.judge(missing(10), 200, at(later));
  CHECK(verdict.why == doubt::many_removals);
  CHECK(verdict.look_again == at(later + 60'000));
  auto x = missing(15);
  x.resolved = doubt::many_removals;
  CHECK(rules.judge(x, 200, at(later + 60'000)).removes());
  CHECK(rules.judge(x, 200, at(later + 60'001)).why == doubt::many_removals);
  CHECK(rules.judge(x, 200, at(later + 70'001)).removes());
}

TEST_CASE("an operator can confirm that many instances were removed") {
  removal_rules rules;
  CHECK_FALSE(rules.judge(missing(100), 200, at(later)).removes());
  rules.accept(at(later));
  CHECK(rules.judge(missing(100), 200, at(later)).removes());
}

TEST_CASE("the confirmation also ends the doubts about a new connection, but not a later one") {
  removal_rules rules;
  auto opened_at = [](auto time) { return removal_rules::evidence{1, false, at(time)}; };
  rules.accept(at(10'000));
  CHECK(rules.judge(opened_at(5'000), 200, at(11'000)).removes());
  CHECK_FALSE(rules.judge(opened_at(20'000), 200, at(21'000)).removes());
}

TEST_SUITE_END();
