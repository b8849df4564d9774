#include "protocol/sites/standby_users.hpp"

#include <doctest/doctest.h>

TEST_SUITE_BEGIN("standby users");

using namespace nacre;

namespace {

std::vector<permission> narrowed_to(const std::string& space, std::vector<permission> granted) {
  access_state state;
  state.roles["shop"] = {"empty", "sellers"};
  state.permissions["sellers"] = std::move(granted);
  return permissions_in(state, "shop", space);
}

} // namespace

TEST_CASE("permissions are narrowed to one namespace") {
  using all = std::vector<permission>;
  CHECK(narrowed_to("prod", {{"hr:*:*", "r"}, {"console/users", "w"}}).empty());
  CHECK(narrowed_to("prod", {{"p*:G:config/*", "r"}}) == all{{"prod:G:config/*", "r"}});
  CHECK(narrowed_to("public", {{":*:*", "w"}}) == all{{"public:*:*", "w"}});
  CHECK(narrowed_to("prod", {{"*", "r"}, {"prod:*", "w"}})
        == all{{"prod:*:*", "r"}, {"prod:*:*", "w"}});
  access_state state;
  state.roles["nacos"] = {std::string(admin_role)};
  CHECK(permissions_in(state, "nacos", "prod") == all{{"prod:*:*", "rw"}});
  CHECK(permissions_in(state, "nobody", "prod").empty());
}

TEST_CASE("a permission is covered by wider ones, for each action") {
  permission wanted{"prod:G:config/*", "rw"};
  CHECK(covers({{"prod:*:*", "r"}, {"prod:G:config/*", "w"}}, wanted));
  CHECK_FALSE(covers({{"prod:*:*", "r"}}, wanted));
  CHECK_FALSE(covers({{"prod:G:config/a*", "rw"}, {"hr:*:*", "rw"}}, wanted));
}

TEST_SUITE_END();
