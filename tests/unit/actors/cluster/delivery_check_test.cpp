#include "actors/cluster/delivery_check.hpp"

#include <doctest/doctest.h>

#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("delivery check");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("a request counts as answered only after a second marker, which the peer got later") {
  delivery_check x;
  auto first = x.next_marker(at(1'000)).value_or(0);
  CHECK(delivery_check::is_marker(first));
  auto behind_it = x.next_marker(at(1'250)).value_or(0);
  x.note_answer(first, at(3'000));
  x.note_answer(behind_it, at(3'001));
  CHECK(x.arrived() == at(1'250));
  CHECK(x.answered() == never);
  x.note_answer(x.next_marker(at(3'100)).value_or(0), at(3'101));
  CHECK(x.answered() == at(1'000));
}

TEST_CASE("markers are rare while they are unanswered, and an answer to none proves nothing") {
  delivery_check x;
  auto marker = x.next_marker(at(1'000)).value_or(0);
  CHECK_FALSE(x.next_marker(at(1'249)));
  x.note_answer(marker + 1, at(1'249));
  CHECK(x.arrived() == never);
  CHECK(x.next_marker(at(1'250)));
}

TEST_SUITE_END();
