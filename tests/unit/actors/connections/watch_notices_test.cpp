#include <doctest/doctest.h>

#include "actors/connections/watch_notices.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("watch notices");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// Unacknowledged notices are repeated after 3 s, then after 1 s more. Refused ones are repeated
/// after 1 s.
watch_notices notices() { return watch_notices(3'000ms, 1'000ms); }

bool has(const std::optional<server_request>& x, const std::string& text) {
  return x && x->body.str().find(text) != std::string::npos;
}

} // namespace

TEST_CASE("notices are sent in order, one at a time") {
  auto x = notices();
  x.add({"T", "\"n\":1"}, at(0));
  x.add({"T", "\"n\":2"}, at(0));
  CHECK(has(x.take(10, at(0)), "\"n\":1"));
  CHECK_FALSE(x.take(11, at(0)));
  CHECK(x.answered(10, true, at(5)));
  CHECK(has(x.take(11, at(5)), "\"n\":2"));
  CHECK(x.answered(11, true, at(6)));
  CHECK(x.size() == 0);
  CHECK_FALSE(x.next_due());
}

TEST_CASE("an unacknowledged notice is sent again with a new number") {
  auto x = notices();
  x.add({"T", "\"n\":1"}, at(0));
  CHECK(x.take(10, at(0)));
  CHECK(x.next_due() == at(4'000));
  CHECK_FALSE(x.take(11, at(3'999)));
  CHECK(has(x.take(11, at(4'000)), "\"n\":1"));
  CHECK_FALSE(x.answered(10, true, at(4'001))); // the response to the first notice is too late
  CHECK(x.answered(11, true, at(4'002)));
}

TEST_CASE("a refused notice is sent again after a delay") {
  auto x = notices();
  x.add({"T", "\"n\":1"}, at(0));
  CHECK(x.take(10, at(0)));
  CHECK(x.answered(10, false, at(100)));
  CHECK_FALSE(x.take(11, at(1'099)));
  CHECK(has(x.take(11, at(1'100)), "\"n\":1"));
}

TEST_CASE("responses to other requests don't acknowledge a notice") {
  auto x = notices();
  CHECK_FALSE(x.answered(0, true, at(0)));
  x.add({"T", "\"n\":1"}, at(0));
  CHECK_FALSE(x.answered(0, true, at(0))); // no notice was sent yet
  CHECK_FALSE(x.answered(7, true, at(0)));
  CHECK(x.size() == 1);
}

TEST_CASE("a client that doesn't acknowledge its notices is reported") {
  auto x = notices();
  for (std::size_t i = 0; i + 1 < watch_notices::queued_max; ++i)
    x.add({"T", "\"n\":1"}, at(0));
  CHECK_FALSE(x.is_full());
  x.add({"T", "\"n\":1"}, at(0));
  CHECK(x.is_full());
}

TEST_CASE("unacknowledged notices have a limit in bytes") {
  auto x = notices();
  const std::string quarter(watch_notices::queued_bytes_max / 4, 'x');
  x.add({"T", quarter}, at(0));
  // Half of the limit is reserved for changes after the requested list.
  CHECK(x.has_room_for(1, quarter.size() - 256));
  CHECK_FALSE(x.has_room_for(1, quarter.size()));
  CHECK_FALSE(x.has_room_for(watch_notices::queued_max, 0));
  for (int i = 0; i < 2; ++i)
    x.add({"T", quarter}, at(0));
  CHECK_FALSE(x.is_full());
  x.add({"T", quarter}, at(0));
  CHECK(x.is_full());
  CHECK(x.take(10, at(0)));
  CHECK(x.answered(10, false, at(0)));
  CHECK(x.is_full());
  CHECK(x.take(11, at(1'000)));
  CHECK(x.answered(11, true, at(1'000)));
  CHECK_FALSE(x.is_full());
}

TEST_CASE("the notices of a cancelled watch are dropped, and the others follow immediately") {
  auto x = notices();
  const watch_id cancelled{watch_kind::configs, "public>>*>>*"};
  x.add({"T", "\"n\":1", cancelled}, at(0));
  x.add({"T", "\"n\":2", {watch_kind::services, cancelled.pattern}}, at(0));
  x.add({"T", "\"n\":3", cancelled}, at(0));
  CHECK(has(x.take(10, at(0)), "\"module\":\"config\""));
  x.forget(cancelled, at(5));
  CHECK_FALSE(x.answered(10, true, at(5)));
  CHECK(has(x.take(11, at(5)), "\"module\":\"naming\",\"n\":2"));
  CHECK(x.size() == 1);
}

TEST_SUITE_END();
