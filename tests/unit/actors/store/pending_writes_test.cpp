#include "actors/store/pending_writes.hpp"
#include "protocol/wire/store_codec.hpp"
#include "tests/kit/deterministic.hpp"
#include "tests/kit/times.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("pending writes");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr std::uint64_t session = 7;
constexpr std::uint64_t term = 3;

/// Adds a write that expires after 3 s. @returns its number
std::uint64_t add(pending_writes& writes, const pending_write& caller, std::int64_t now_ms = 0) {
  auto x = writes.next_request();
  writes.add(encode_request(x), caller.ticket(), at(now_ms + 3'000));
  return x.number;
}

bool is_lost(const std::string&, steady_time) { return true; }
bool is_slow(const std::string&, steady_time) { return false; }

replicated::request request_of(std::uint64_t from_session, std::uint64_t number) {
  replicated::request x;
  x.session = from_session;
  x.number = number;
  return x;
}

} // namespace

TEST_CASE("a request is sent once, and again if the leader may not have it") {
  pending_writes writes(session);
  pending_write first, second;
  add(writes, first);
  CHECK(writes.take_unconfirmed(at(0), term, is_lost).empty()); // too early to send it again
  CHECK(writes.take_new(at(0), term).size() == 1);
  CHECK(writes.take_new(at(0), term).empty());
  add(writes, second);
  CHECK(writes.take_new(at(100), term).size() == 1);
  CHECK(writes.take_unconfirmed(at(299), term, is_lost).empty());
  CHECK(writes.take_unconfirmed(at(300), term, is_lost).size() == 1);
  CHECK(writes.take_unconfirmed(at(2'000), term, is_slow).empty());
  // A new leader has neither of them.
  CHECK(writes.take_unconfirmed(at(2'001), term + 1, is_slow).size() == 2);
}

TEST_CASE("a request is not sent after its time, even if it has not expired yet") {
  pending_writes writes(session);
  pending_write late, in_time;
  add(writes, late);
  add(writes, in_time, 10'000);
  CHECK(writes.take_new(at(10'000), term).size() == 1);
  CHECK_FALSE(writes.take_expired(at(10'000)).at(0).was_sent);
}

TEST_CASE("a committed write returns the ticket of its caller, once") {
  pending_writes writes(session);
  pending_write caller;
  auto number = add(writes, caller);
  CHECK(writes.bytes() > 0);
  CHECK_FALSE(writes.take_committed(request_of(session + 1, number))); // from another node
  auto answer = writes.take_committed(request_of(session, number));
  REQUIRE(answer);
  complete(answer);
  CHECK(caller.code() == ec::none);
  CHECK(writes.size() == 0);
  CHECK(writes.bytes() == 0);
  CHECK_FALSE(writes.take_committed(request_of(session, number)));
}

TEST_CASE("an expired write is removed, and is not sent again") {
  pending_writes writes(session);
  pending_write early, late;
  add(writes, early);
  auto number = add(writes, late, 1);
  CHECK(writes.take_new(at(0), term).size() == 2);
  CHECK(writes.take_expired(at(2'999)).empty());
  CHECK(writes.take_expired(at(3'000)).size() == 1);
  CHECK(writes.take_unconfirmed(at(3'000), term, is_lost).size() == 1);
  auto next = writes.next_request();
  CHECK(next.number == number + 1);
  CHECK(next.answered_below == number); // no caller waits for earlier ones
}

TEST_CASE("the number of pending writes is limited") {
  pending_writes writes(session);
  pending_write caller;
  for (int i = 0; i < 10'000; ++i) {
    CHECK_FALSE(writes.is_full());
    add(writes, caller);
  }
  CHECK(writes.is_full());
}

TEST_SUITE_END();
