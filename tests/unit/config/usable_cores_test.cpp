#include "config/usable_cores.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("usable cores");

using namespace nacre;

TEST_CASE("this process can use at least one core") { CHECK(usable_cores() >= 1); }

TEST_CASE("a large host gets no more threads than one with 16 cores") {
  CHECK(nacre::planned_cores(96) == 16);
  CHECK(nacre::planned_cores(3) == 3);
}

TEST_SUITE_END();
