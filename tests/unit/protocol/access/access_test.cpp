#include "protocol/access/access_change.hpp"
#include "protocol/access/access_view.hpp"
#include "protocol/access/password.hpp"

#include <doctest/doctest.h>

#include <memory>
#include <regex>
#include <string>

TEST_SUITE_BEGIN("access");

using namespace nacre;

namespace {

constexpr std::int64_t at_ms = 5'000'400;

/// `nacos` is the administrator, and `ann` has the role `dev`.
access_state sample() {
  access_state state;
  REQUIRE(!apply(state, access::create_user{"nacos", "hash", true}, at_ms));
  REQUIRE(!apply(state, access::create_user{"ann", "hash"}, at_ms));
  REQUIRE(!apply(state, access::add_role{"dev", "ann"}, at_ms));
  return state;
}

access_view view_of(const access_state& state) {
  return access_view(std::make_shared<access_state>(state));
}

/// Whether `ann` may do this with only one permission.
bool allows(const std::string& resource, const std::string& action, const access_request& x) {
  auto state = sample();
  REQUIRE(!apply(state, access::add_permission{"dev", {resource, action}}, at_ms));
  auto view = view_of(state);
  return is_allowed(view.find("ann"), x);
}

access_request read_service(std::string_view ns, std::string_view group, std::string_view name) {
  return {needs_naming, access_action::read, ns, group, name};
}

} // namespace

TEST_CASE("impossible changes are refused with the error texts of Nacos") {
  struct row {
    access::change what;
    std::string error;
  };
  const row rows[] = {
    {access::create_user{"ann", ""}, "user 'ann' already exist!"},
    {access::create_user{"nacos", "", true}, "have admin user cannot use it"},
    {access::change_password{"bob", ""}, "user bob not exist!"},
    {access::remove_user{"nacos"}, "cannot delete admin: nacos"},
    {access::add_role{"dev", "bob"}, "user 'bob' not found!"},
    {access::add_role{"dev", "ann"}, "user 'ann' already bound to the role 'dev'!"},
    {access::add_role{"ROLE_ADMIN", "ann"}, "role 'ROLE_ADMIN' is not permitted to create!"},
    {access::remove_role{"ROLE_ADMIN", ""}, "role 'ROLE_ADMIN' is not permitted to delete!"},
    {access::add_permission{"ops", {"*", "r"}}, "role ops not found!"},
  };
  for (auto& [what, error] : rows) {
    auto state = sample();
    CHECK(apply(state, what, at_ms) == error);
    CHECK(state.users.size() == 2);
    CHECK(state.roles.size() == 2);
    CHECK(state.permissions.empty());
  }
}

TEST_CASE("a removed user has no roles if the name is used again") {
  auto state = sample();
  CHECK(!apply(state, access::remove_user{"ann"}, at_ms));
  CHECK(!apply(state, access::remove_user{"ann"}, at_ms));
  CHECK(!apply(state, access::create_user{"ann", "hash"}, at_ms));
  CHECK(!state.has_role("ann", "dev"));
}

TEST_CASE("the permissions of a role stay until the whole role is removed") {
  auto state = sample();
  for (int i = 0; i < 2; ++i)
    CHECK(!apply(state, access::add_permission{"dev", {"*", "r"}}, at_ms));
  CHECK(state.permissions["dev"].size() == 1);
  CHECK(!apply(state, access::remove_role{"dev", "ann"}, at_ms));
  CHECK(state.permissions.size() == 1);
  CHECK(!apply(state, access::remove_role{"dev", ""}, at_ms));
  CHECK(state.permissions.empty());
}

TEST_CASE("a new password makes all earlier tokens invalid, also those of the same second") {
  auto state = sample();
  CHECK(state.users["ann"].tokens_from_s == 5'001);
  CHECK(!apply(state, access::change_password{"ann", "new"}, at_ms + 100));
  CHECK(state.users["ann"].tokens_from_s == 5'002);
  CHECK(!apply(state, access::change_password{"ann", "newer"}, at_ms + 60'000));
  CHECK(state.users["ann"].tokens_from_s == 5'061);
}

TEST_CASE("tokens of Nacos nodes for the administrator are valid from the start") {
  access_state state;
  CHECK(!apply(state, access::create_user{"nacos", "hash", true}, at_ms));
  CHECK(state.users["nacos"].tokens_from_s == 0);
}

TEST_CASE("earlier tokens of a user who becomes the first administrator are invalid") {
  access_state state;
  CHECK(!apply(state, access::create_user{"nacos", "hash"}, at_ms));
  CHECK(!apply(state, access::create_user{"nacos", "hash", true}, at_ms + 1'000));
  CHECK(state.users["nacos"].tokens_from_s == 5'002);
}

TEST_CASE("the first key for tokens stays") {
  access_state state;
  CHECK(!apply(state, access::create_token_key{"a"}, at_ms));
  CHECK(!apply(state, access::create_token_key{"b"}, at_ms));
  CHECK(state.token_key == "a");
}

TEST_CASE("permissions match whole resources, and only * is special") {
  CHECK(allows("ns1:*:*", "r", read_service("ns1", "G", "s")));
  CHECK(allows("ns1:*:*", "r", read_service("ns1", "", "")));
  CHECK(allows("ns1:G:naming/*", "r", read_service("ns1", "G", "")));
  CHECK(allows("ns1:G:naming/ord*", "r", read_service("ns1", "G", "order")));
  CHECK(allows("ns1:G:naming/a.b", "r", read_service("ns1", "G", "a.b")));
  CHECK(allows("*:*:*", "r", read_service("ns1", "G", "s")));
  CHECK(allows("*", "r", read_service("ns1", "G", "s")));
  CHECK(!allows("ns1:*:*", "r", read_service("ns10", "G", "s")));
  CHECK(!allows("ns1:*:*", "r", read_service("ns1:x", "G", "s")));
  CHECK(!allows("ns1:G:naming/order", "r", read_service("ns1", "G", "")));
  CHECK(!allows("ns1:G:naming/a.b", "r", read_service("ns1", "G", "axb")));
  CHECK(!allows("ns1:G:config/*", "r", read_service("ns1", "G", "s")));
}

TEST_CASE("the public namespace has three spellings") {
  for (auto* stored : {":*:*", "public:*:*"}) {
    CHECK(allows(stored, "r", read_service("", "G", "s")));
    CHECK(allows(stored, "r", read_service("public", "G", "s")));
    CHECK(!allows(stored, "r", read_service("ns1", "G", "s")));
  }
}

TEST_CASE("the configurations of prompts and skills also need the permission for their name") {
  using enum access_action;
  auto allows_with = [](const permission& second, access_action action, std::string_view group,
                        std::string_view data_id) {
    auto state = sample();
    for (auto& x : {permission{"ns:*:config/*", "rw"}, second})
      REQUIRE(!apply(state, access::add_permission{"dev", x}, at_ms));
    return is_allowed(view_of(state).find("ann"), {needs_config, action, "ns", group, data_id});
  };
  const permission one{"ns:*:ai/a*", "r"};
  CHECK(allows_with(one, write, "nacre-other", "b"));
  CHECK(allows_with(one, read, "nacre-prompt", "a"));
  CHECK(allows_with({"ns:*:ai/a:b", "r"}, read, "nacre-skill-version", "a:b:1.0.0"));
  CHECK_FALSE(allows_with(one, write, "nacre-prompt", "a"));
  CHECK_FALSE(allows_with(one, read, "nacre-agentspec-version", "b:1.0.0"));
  CHECK_FALSE(allows_with(one, read, "nacre-prompt", ""));
  // Such a data ID is the hash of any name.
  const std::string hash(32, 'a');
  CHECK_FALSE(allows_with(one, read, "nacre-prompt", hash));
  CHECK(allows_with({"ns:*:ai/*", "r"}, read, "nacre-prompt", hash));
  const permission of_site{"/nacre/sites/standby", "r"};
  CHECK(allows_with(of_site, read, "nacre-skill", ""));
  CHECK_FALSE(allows_with(of_site, write, "nacre-skill", "a"));
  CHECK_FALSE(allows("ns:*:ai/*", "r", {needs_config, read, "ns", "nacre-prompt", "a"}));
}

TEST_CASE("an action needs its letter") {
  auto write = read_service("ns1", "G", "s");
  write.action = access_action::write;
  CHECK(!allows("ns1:*:*", "r", write));
  CHECK(allows("ns1:*:*", "w", write));
  CHECK(allows("ns1:*:*", "rw", write));
  CHECK(!allows("ns1:*:*", "w", read_service("ns1", "G", "s")));
}

TEST_CASE("fixed resources and administration") {
  access_request fixed{needs_resource("nacos/admin")};
  CHECK(allows("*", "r", fixed));
  CHECK(allows("nacos/admin", "r", fixed));
  CHECK(!allows("*:*:*", "r", fixed));
  CHECK(!allows("*", "rw", {needs_admin}));
  CHECK(allows("ns1:*:*", "r", {needs_login(reveals::nothing)}));
  auto view = view_of(sample());
  CHECK(is_allowed(view.find("nacos"), {needs_admin}));
  CHECK(is_allowed(nullptr, {open_to_all}));
  CHECK(!is_allowed(nullptr, {needs_login(reveals::nothing)}));
  CHECK(!is_allowed(view.find("nobody"), read_service("", "", "")));
}

TEST_CASE("a caller without any fitting permission is refused whatever the request names") {
  auto view = view_of(sample());
  constexpr auto write = access_action::write;
  for (auto needed : {needs_naming, needs_config, needs_ai, needs_admin, needs_resource("x")}) {
    CHECK(may_be_allowed(view.find("nacos"), needed, write));
    CHECK_FALSE(may_be_allowed(view.find("nobody"), needed, write));
    CHECK_FALSE(may_be_allowed(nullptr, needed, write));
  }
}

TEST_CASE("only permissions that mean what they say can be stored") {
  for (auto* text : {"*", "ns1:*:*", ":G.x:naming/a$b", "ns1:G:naming/providers:org.A::"})
    CHECK(!check_resource(text));
  for (auto* text : {"", "ns1:[ab]:*", "a|b", "(a)", "a\n"})
    CHECK(check_resource(text));
  CHECK(check_resource(std::string(513, 'a')));
  for (auto* text : {"r", "w", "rw"})
    CHECK(!check_action(text));
  for (auto* text : {"", "wr", "write", "R"})
    CHECK(check_action(text));
}

TEST_CASE("wildcards take no longer than the product of both lengths") {
  CHECK(matches_wildcards("", ""));
  CHECK(matches_wildcards("", "**"));
  CHECK(matches_wildcards("abcbd", "a*b*d"));
  CHECK(!matches_wildcards("abcbd", "a*c"));
  CHECK(!matches_wildcards("", "a"));
  std::string pattern;
  for (int i = 0; i < 250; ++i)
    pattern += "*a";
  CHECK(!matches_wildcards(std::string(500, 'a') + 'b', pattern));
}

TEST_CASE("passwords are hashed like those of Nacos") {
  auto hash = hash_password("Secret-1");
  CHECK(hash.starts_with("$2a$10$"));
  CHECK(hash.size() == 60);
  CHECK(matches_password("Secret-1", hash));
  CHECK(!matches_password("secret-1", hash));
  CHECK(!matches_password("Secret-1", ""));
  CHECK(!matches_password("Secret-1", "no hash"));
  // The password `nacos`, hashed by Nacos 2.5.
  CHECK(matches_password("nacos", "$2a$10$EuWPZHzz32dJN7jexM34MOeYirDdFAZm2kuWj7VEOJhhZkDrxfvUu"));
  CHECK(check_password(" "));
  CHECK(check_password(std::string(73, 'a')));
  CHECK(!check_password(std::string(72, 'a')));
}

TEST_CASE("wildcards match like a regular expression") {
  std::vector<std::string> all{""};
  for (std::size_t i = 0; all[i].size() < 5; ++i)
    for (char c : {'a', 'b', '*'})
      all.push_back(all[i] + c);
  for (auto& pattern : all) {
    std::regex expression(std::regex_replace(pattern, std::regex("\\*"), ".*"));
    for (auto& text : all)
      if (text.find('*') == text.npos)
        REQUIRE(matches_wildcards(text, pattern) == std::regex_match(text, expression));
  }
}

TEST_SUITE_END();
