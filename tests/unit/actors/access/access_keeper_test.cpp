#include "actors/access/authenticate.hpp"
#include "tests/kit/deterministic.hpp"

TEST_SUITE_BEGIN("access-keeper");

namespace {

using namespace nacre;
using namespace nacre::test;

options with_access(std::string token_key = {}) {
  options opts;
  opts.access.enabled = true;
  opts.access.token_key = std::move(token_key);
  return opts;
}

struct keeper_fixture : node_fixture {
  explicit keeper_fixture(options opts = {}) : node_fixture(1, std::move(opts)) { advance(2s); }

  pending_write set(set_password::kind what, const std::string& user, const std::string& password) {
    pending_write write;
    caf::anon_send(context->access.keeper.get(),
                   set_password{what, user, password, "1.1.1.1", write.ticket()});
    return write;
  }

  pending_write log_in(const std::string& user, const std::string& password,
                       const std::string& address = "2.2.2.2") {
    pending_write write;
    caf::anon_send(context->access.keeper.get(),
                   check_login{user, password, address, write.ticket()});
    return write;
  }

  const std::string& stored_key() const {
    return context->access.table.now().view.state().token_key;
  }
};

} // namespace

TEST_CASE_FIXTURE(keeper_fixture, "a password counts as soon as its change is answered") {
  auto created = set(set_password::kind::first_admin, "nacos", "secret");
  settle();
  REQUIRE(created.done());
  CHECK(created.code() == ec::none);
  auto right = log_in("nacos", "secret");
  auto wrong = log_in("nacos", "Secret");
  auto unknown = log_in("ann", "secret");
  settle();
  CHECK(right.code() == ec::none);
  CHECK(wrong.code() == ec::login_refused);
  CHECK(unknown.code() == ec::login_refused);
  CHECK(wrong.results->at(0).text == unknown.results->at(0).text);
  CHECK(authenticate(*context, {.user = "nacos", .password = "secret"}).user->is_admin);

  auto changed = set(set_password::kind::change, "nacos", "new");
  settle();
  CHECK(changed.code() == ec::none);
  auto old = log_in("nacos", "secret");
  settle();
  CHECK(old.code() == ec::login_refused);
}

TEST_CASE_FIXTURE(keeper_fixture, "impossible changes are refused with a reason") {
  auto unknown = set(set_password::kind::change, "ann", "secret");
  auto blank = set(set_password::kind::new_user, "ann", " ");
  settle();
  CHECK(unknown.code() == ec::illegal_value);
  CHECK(unknown.results->at(0).text == "user ann not exist!");
  CHECK(blank.results->at(0).text == "password is blank");
}

TEST_CASE_FIXTURE(keeper_fixture, "waiting logins and changes are limited") {
  std::vector<pending_write> logins;
  logins.reserve(202);
  for (int i = 0; i < 202; ++i)
    logins.push_back(log_in("ann", std::to_string(i)));
  std::vector<pending_write> changes;
  changes.reserve(4);
  for (int i = 0; i < 4; ++i)
    changes.push_back(set(set_password::kind::new_user, "ann", "secret"));
  advance(3s); // the first ones fail, and then the others have to wait
  std::erase_if(logins, [](auto& x) { return !x.done(); });
  auto count = [](auto& all, ec code) {
    return std::count_if(all.begin(), all.end(), [&](auto& x) { return x.code() == code; });
  };
  CHECK(count(logins, ec::unavailable) == 2);
  CHECK(logins.back().results->at(0).text == "too many logins are waiting, please try again");
  CHECK(count(changes, ec::unavailable) == 1);
  CHECK(count(changes, ec::none) == 1);
}

TEST_CASE_FIXTURE(keeper_fixture, "a password that has changed passes no shared check") {
  set(set_password::kind::first_admin, "nacos", "old");
  settle();
  context->access.checks_at_once = 4;
  auto during = log_in("nacos", "old");
  auto changed = set(set_password::kind::change, "nacos", "new");
  while (!changed.done())
    REQUIRE(step());
  std::array after{log_in("nacos", "old", "1"), log_in("nacos", "new", "2"),
                   log_in("nacos", "old", "3"), log_in("nacos", "new", "4")};
  settle();
  CHECK(during.done());
  for (std::size_t i = 0; i < after.size(); ++i)
    CHECK(after[i].code() == (i % 2 == 0 ? ec::login_refused : ec::none));
}

TEST_CASE_FIXTURE(keeper_fixture, "after a wrong password, only one is checked at a time") {
  context->access.checks_at_once = 4;
  std::vector<pending_write> logins;
  logins.reserve(6);
  for (int i = 0; i < 6; ++i)
    logins.push_back(log_in(std::to_string(i), "guess"));
  std::vector<std::ptrdiff_t> answered{0};
  while (step())
    if (auto count = std::ranges::count_if(logins, &pending_write::done); count != answered.back())
      answered.push_back(count);
  CHECK(answered == std::vector<std::ptrdiff_t>{0, 4, 5, 6});
}

TEST_CASE_FIXTURE(keeper_fixture, "a user who keeps failing waits, and others don't") {
  for (int i = 0; i < 6; ++i) {
    log_in("ann", std::to_string(i));
    settle();
  }
  auto slow = log_in("ann", "6");
  settle();
  auto other = log_in("bob", "6");
  advance(100ms);
  CHECK_FALSE(slow.done());
  CHECK(other.done());
  advance(500ms);
  CHECK(slow.done());
}

TEST_CASE("the key for tokens is created with authentication") {
  CHECK(keeper_fixture().stored_key().empty());
  keeper_fixture node(with_access());
  CHECK(node.stored_key().size() == 32);
  CHECK(node.context->access.table.now().token_keys->front() == node.stored_key());
}

TEST_CASE_FIXTURE(keeper_fixture, "while authentication is off, the administrator brings the key") {
  set(set_password::kind::new_user, "ann", "secret");
  settle();
  CHECK(stored_key().empty());
  set(set_password::kind::first_admin, "nacos", "secret");
  settle();
  CHECK(stored_key().size() == 32);
}

TEST_CASE("a configured key for tokens takes precedence") {
  auto disk = std::make_shared<memory_disk>();
  std::string stored;
  {
    node_fixture node(1, with_access(), 3, disk);
    node.advance(2s);
    stored = node.context->access.table.now().view.state().token_key;
    CHECK_FALSE(stored.empty());
  }
  std::string configured = "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=";
  {
    node_fixture node(1, with_access(configured), 3, disk);
    node.advance(2s);
    auto& access = node.context->access.table.now();
    CHECK(access.view.state().token_key == stored);
    CHECK(*access.token_keys == std::vector<std::string>{"01234567890123456789012345678901"});
  }
  CHECK(keeper_fixture(with_access(configured)).stored_key().empty());
}

TEST_SUITE_END();
