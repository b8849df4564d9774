#include "actors/access/login_queue.hpp"

#include <doctest/doctest.h>

#include "actors/base/joined_tickets.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("login-queue");

namespace {

using namespace nacre;
using namespace nacre::test;

/// Outlives the queue, which answers what is left.
struct counted_answers {
  int accepted = 0;
};

/// A queue that shows logins as `user@address`.
struct named_queue : counted_answers, login_queue {
  /// Each has another password. @returns the login that had to give way
  std::string add(const std::string& user, const std::string& address, std::int64_t now_ms = 0) {
    return shown(login_queue::add({user, std::to_string(++added_), address, nullptr}, at(now_ms)));
  }
  /// The same with one password for all. Counts the successful answers.
  void add_equal(const std::string& user, const std::string& address) {
    auto answer = ticket_for([this](const outcome& x) { accepted += x.ok() ? 1 : 0; });
    CHECK_FALSE(login_queue::add({user, "password", address, std::move(answer)}, at(0)));
  }
  std::string take(std::int64_t now_ms = 0) { return shown(login_queue::take(at(now_ms))); }

  /// The next logins, separated by spaces.
  std::string take_all(std::int64_t now_ms = 0) {
    std::string all;
    for (auto next = take(now_ms); !next.empty(); next = take(now_ms))
      all += (all.empty() ? "" : " ") + next;
    return all;
  }

  void fail(const std::string& user, const std::string& address, std::int64_t now_ms) {
    note_result({user, "", address, nullptr}, false, at(now_ms));
  }

private:
  static std::string shown(const std::optional<check_login>& x) {
    return x ? x->user + '@' + x->address : "";
  }

  int added_ = 0;
};

} // namespace

TEST_CASE_FIXTURE(named_queue, "addresses take turns, and so do the users of one address") {
  for (auto user : {"a", "a", "a", "b", "c"})
    add(user, "1");
  add("d", "2");
  add("d", "2");
  CHECK(take_all() == "a@1 d@2 b@1 d@2 c@1 a@1 a@1");
  CHECK(size() == 0);
}

TEST_CASE_FIXTURE(named_queue, "a new user of a busy address is next") {
  for (int i = 0; i < 50; ++i)
    add("a", "1");
  for (int i = 0; i < 10; ++i)
    CHECK(take() == "a@1");
  add("a", "1");
  add("b", "1");
  CHECK(take() == "a@1");
  CHECK(take() == "b@1");
}

TEST_CASE_FIXTURE(named_queue, "a full queue refuses the logins of the busiest address and user") {
  for (int i = 0; i < 100; ++i) {
    CHECK(add("a", "1") == "");
    CHECK(add(std::to_string(i), "2") == "");
  }
  CHECK(add("a", "1") == "a@1");
  CHECK(add("b", "3") == "99@2");
  CHECK(add("b", "1") == "a@1");
  CHECK(size() == 200);
  CHECK(take() == "a@1");
  CHECK(take() == "0@2");
  CHECK(take() == "b@3");
  CHECK(take() == "b@1");
}

TEST_CASE_FIXTURE(named_queue, "repeated failures slow down the user at that address only") {
  for (int i = 0; i < 5; ++i)
    fail("a", "1", 0);
  add("a", "1");
  CHECK(take() == "a@1");
  fail("a", "1", 0);
  add("a", "1");
  add("b", "1");
  add("a", "2");
  CHECK(take_all(499) == "b@1 a@2");
  CHECK(take(500) == "a@1");
  for (int i = 0; i < 100; ++i)
    fail("a", "1", 500);
  add("a", "1", 500);
  CHECK(take(4'499) == "");
  CHECK(take(4'500) == "a@1");
}

TEST_CASE_FIXTURE(named_queue, "a right password or a long pause ends the wait") {
  for (int i = 0; i < 10; ++i)
    fail("a", "1", 0);
  note_result({"a", "", "1", nullptr}, true, at(0));
  add("a", "1");
  CHECK(take() == "a@1");
  for (int i = 0; i < 10; ++i)
    fail("a", "1", 0);
  fail("a", "1", 600'000);
  add("a", "1", 600'000);
  CHECK(take(600'000) == "a@1");
}

TEST_CASE_FIXTURE(named_queue, "logins expire when their clients have given up") {
  add("a", "1", 0);
  add("b", "1", 1'000);
  add("a", "2", 0);
  CHECK(take_expired(at(5'999)).empty());
  CHECK(take_expired(at(6'000)).size() == 2);
  CHECK(size() == 1);
  CHECK(take_all(6'000) == "b@1");
}

TEST_CASE_FIXTURE(named_queue, "equal logins take one place, and all get its answer") {
  for (int i = 0; i < 600; ++i)
    add_equal("a", std::to_string(i));
  add_equal("b", "0");
  add("a", "1");
  CHECK(size() == 3);
  complete(login_queue::take(at(0))->answer);
  CHECK(accepted == 600);
}

TEST_CASE_FIXTURE(named_queue, "a busy or failing address doesn't hold up an equal login") {
  for (int i = 0; i < 10; ++i) {
    add(std::to_string(i), "busy");
    fail("b", "failing", 0);
  }
  add_equal("a", "busy");
  add_equal("b", "failing");
  add_equal("a", "1");
  add_equal("b", "2");
  add_equal("b", "failing");
  CHECK(take() == "0@busy");
  CHECK(take() == "a@1");
  CHECK(take() == "b@2");
  CHECK(size() == 9);
}

TEST_CASE_FIXTURE(named_queue, "parallel checks give a user at one address only one attempt") {
  for (auto user : {"a", "A", "b"})
    add(user, "1");
  std::vector<check_login> taken;
  while (auto next = login_queue::take(at(0), taken))
    taken.push_back(*next);
  CHECK(taken.size() == 2);
  CHECK(take_all() == "A@1");
}

TEST_CASE_FIXTURE(named_queue, "a shared check keeps its place when its clients give up") {
  add_equal("a", "1");
  add_equal("a", "1");
  CHECK(take_expired(at(6'000)).size() == 2);
  CHECK(size() == 1);
  CHECK(take_expired(at(30'000)).empty());
  CHECK(size() == 0);
}

TEST_CASE_FIXTURE(named_queue, "checks whose clients have given up delay nobody") {
  for (int i = 0; i < 400; ++i)
    add_equal(std::to_string(i / 2), "1");
  CHECK(take_expired(at(6'000)).size() == 400);
  CHECK(add("new", "1", 6'000) == "");
  CHECK(take(6'000) == "new@1");
  CHECK(size() == 199);
}

TEST_SUITE_END();
