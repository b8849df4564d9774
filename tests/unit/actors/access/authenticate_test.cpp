#include "actors/access/authenticate.hpp"

#include <doctest/doctest.h>

#include "protocol/access/token.hpp"
#include "tests/kit/times.hpp"

TEST_SUITE_BEGIN("authenticate");

namespace {

using namespace nacre;
using namespace nacre::test;
using state = authenticated::state;

constexpr std::int64_t start_s = 1'700'000'000;

/// A node with the administrator `nacos` and the user `ann`, whose passwords were set at the start.
struct fixture {
  fixture() {
    users.token_key = make_token_key();
    users.users = {{"nacos", {"hash of nacos", start_s}}, {"ann", {"hash of ann", start_s}}};
    users.roles["nacos"] = {std::string(admin_role)};
    publish();
  }

  void publish() { node.access.table.set(std::make_shared<const access_state>(users)); }

  /// A token as Nacos nodes issue them.
  std::string nacos_token(std::int64_t expires_s) const {
    return make_token({"ann", expires_s}, users.token_key);
  }

  authenticated by_token(const std::string& token) const {
    return authenticate(node, {.token = token});
  }
  authenticated by_password(std::string_view user, std::string_view password) const {
    return authenticate(node, {.user = user, .password = password});
  }

  std::int64_t now_s = start_s;
  access_state users;
  node_context node{options(), 1,
                    clock_source{[this] { return wall_at(now_s * 1'000); },
                                 [this] { return at((now_s - start_s) * 1'000); }}};
};

} // namespace

TEST_CASE_FIXTURE(fixture, "a token identifies its user until it expires") {
  auto token = issue_token(node, "ann");
  auto caller = by_token(token);
  REQUIRE(caller.what == state::known);
  CHECK(caller.user->name == "ann");
  CHECK_FALSE(caller.user->is_admin);
  now_s += 18'000;
  CHECK(by_token(token).what == state::known);
  now_s += 1;
  CHECK(by_token(token).what == state::refused);
  CHECK(by_token(token).error == "token expired!");
  CHECK(issue_token(node, "bob").empty());
}

TEST_CASE_FIXTURE(fixture, "a new password revokes the tokens of a node that has missed it") {
  now_s += 100;
  auto token = issue_token(node, "ann");
  CHECK(by_token(token).what == state::known);
  CHECK(by_token(token).expires_s == now_s + 18'000);
  REQUIRE_FALSE(
    access::apply(users, access::change_password{"ann", "new"}, (start_s + 50) * 1'000));
  publish();
  CHECK(by_token(token).error == "token expired!");
  CHECK(by_token(issue_token(node, "ann")).what == state::known);
  // A standby has set the same password later.
  auto standby = std::make_shared<store_view>();
  standby->group = 7;
  node.store.view.set(standby);
  CHECK(by_token(token).what == state::known);
}

TEST_CASE_FIXTURE(fixture, "a new password or a deletion revokes earlier tokens") {
  auto token = issue_token(node, "ann");
  CHECK(by_token(token).what == state::known);
  REQUIRE_FALSE(access::apply(users, access::change_password{"ann", "new"}, now_s * 1'000));
  publish();
  CHECK(by_token(token).error == "token expired!");
  // A login in the same second works immediately.
  CHECK(by_token(issue_token(node, "ann")).what == state::known);
  CHECK(by_token(issue_token(node, "nacos")).user->is_admin);

  token = issue_token(node, "ann");
  REQUIRE_FALSE(access::apply(users, access::remove_user{"ann"}, now_s * 1'000));
  publish();
  CHECK(by_token(token).error == "authorization failed!");
}

TEST_CASE_FIXTURE(fixture, "a token of a Nacos node counts from its expiry") {
  CHECK(by_token(nacos_token(start_s + 18'000)).what == state::known);
  // It was issued one second before the password was set.
  CHECK(by_token(nacos_token(start_s + 17'999)).error == "token expired!");
}

TEST_CASE_FIXTURE(fixture, "tokens signed with an earlier key are refused") {
  auto token = issue_token(node, "ann");
  CHECK(by_token(token).what == state::known); // the thread remembers it
  users.token_key = make_token_key();
  publish();
  CHECK(by_token(token).error == "Invalid signature");
  CHECK(by_token("a.b").error == "token invalid!");
}

TEST_CASE_FIXTURE(fixture, "a password counts once it has been checked") {
  CHECK(by_password("ann", "secret").what == state::unchecked);
  node.access.logins.add("ann", "secret", "hash of ann", true, node.clock.steady());
  node.access.logins.add("ann", "wrong", "hash of ann", false, node.clock.steady());
  node.access.logins.add("bob", "secret", "", false, node.clock.steady());
  CHECK(by_password("ann", "secret").user->name == "ann");
  for (auto [user, password] : {std::pair("ann", "wrong"), {"bob", "secret"}, {"ann", ""}}) {
    CHECK(by_password(user, password).what == state::refused);
    CHECK(by_password(user, password).error == "user not found!");
  }
  CHECK(by_password("nacos", "secret").what == state::unchecked);
  CHECK(by_password("ann", std::string(73, 'x')).error == "user not found!");
  CHECK(by_password(std::string(1'000, 'x'), "secret").error == "user not found!");

  users.users["ann"].password_hash = "new";
  users.users["bob"].password_hash = "new";
  publish();
  CHECK(by_password("ann", "secret").what == state::unchecked);
  CHECK(by_password("ann", "wrong").what == state::unchecked);
  CHECK(by_password("bob", "secret").what == state::unchecked);
}

TEST_CASE_FIXTURE(fixture, "a checked password is known as long as it is used") {
  constexpr int day_s = 24 * 3'600;
  node.access.logins.add("ann", "secret", "hash of ann", true, node.clock.steady());
  for (int i = 0; i < 3; ++i) {
    now_s += day_s;
    CHECK(by_password("ann", "secret").what == state::known);
  }
  // However many wrong passwords others try.
  for (int i = 0; i < 20'000; ++i)
    node.access.logins.add("ann", std::to_string(i), "hash of ann", false, node.clock.steady());
  CHECK(by_password("ann", "secret").what == state::known);
  now_s += day_s + 1;
  CHECK(by_password("ann", "secret").what == state::unchecked);
}

TEST_CASE_FIXTURE(fixture, "the local credential is an administrator's") {
  CHECK(by_token("local").what == state::refused);
  node.access.local_credential = "local";
  CHECK(by_token("local").user->is_admin);
  CHECK(by_token("locaL").what == state::refused);
  CHECK(authenticate(node, {}).error == "user not found!");
}

TEST_SUITE_END();
