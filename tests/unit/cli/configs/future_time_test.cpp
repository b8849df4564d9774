#include "cli/configs/future_time.hpp"

#include <doctest/doctest.h>

#include "cli/units.hpp"

TEST_SUITE_BEGIN("times of the command line");

using namespace nacre::cli;

TEST_CASE("a time is a duration from now, or a local time") {
  CHECK(future_time("90s", 5) == 90'005);
  CHECK(future_time("2h", 5) == 7'200'005);
  auto at = future_time("2027-01-31 03:00", 5);
  REQUIRE(at);
  CHECK(time_text(*at).find("2027-01-31 03:00") == 0);
  CHECK(future_time("2027-01-31T03:00:07", 5) == *at + 7'000);
  for (auto* text : {"", "h", "-1h", "0s", "5", "2027-01-31", "2027-02-30 03:00", "03:00 x"})
    CHECK_MESSAGE(!future_time(text, 5), text);
}

TEST_SUITE_END();
