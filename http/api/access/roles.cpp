// /v1/auth/roles and /v3/auth/role: the roles of users (Nacos `RoleController`).
#include <set>

#include "http/api/access/access_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/pages.hpp"
#include "http/api/spring_parameters.hpp"

namespace nacre {

namespace {

struct role_row {
  std::string_view role;
  std::string_view user;
};

std::optional<reply> add_role(http_call& c) {
  auto role = new_name(c, "role");
  return change_and_answer(c, access::add_role{std::move(role), required_text(c, "username")},
                           "add role ok!");
}

/// Without a user, the role is removed from all users.
std::optional<reply> delete_role(http_call& c) {
  auto role = required_text(c, "role");
  std::string user(c.params.find("username").value_or(""));
  auto text = "delete role of user " + user + " ok!";
  return change_and_answer(c, access::remove_role{std::move(role), std::move(user)},
                           std::move(text));
}

std::optional<reply> list_roles(http_call& c) {
  auto page = required_page(c);
  name_filter by_user(c, "username");
  name_filter by_role(c, "role");
  std::vector<role_row> rows;
  for (auto& [user, roles] : c.context().access.table.now().view.state().roles)
    if (by_user.matches(user))
      for (auto& role : roles)
        if (by_role.matches(role))
          rows.push_back({role, user});
  return page_reply(c, page, rows, [](json_writer& out, const role_row& x) {
    out.begin_object().field("role", x.role).field("username", x.user).end_object();
  });
}

std::optional<reply> search_roles(http_call& c) {
  std::set<std::string_view> names;
  for (auto& [user, roles] : c.context().access.table.now().view.state().roles)
    names.insert(roles.begin(), roles.end());
  return matching_names(c, "role", names);
}

} // namespace

std::vector<api_call> role_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto list = "Lists the roles of users";
  constexpr auto search = "Lists role names that contain a string";
  constexpr auto add = "Gives a role to a user";
  constexpr auto remove = "Takes a role from a user, or from all users";
  return {
    {get, "/v1/auth/roles", user_api, list_roles, v1, needs_admin, cost::scan, list},
    {get, "/v3/auth/role/list", user_api, list_roles, result, needs_admin, cost::scan, list},

    {get, "/v1/auth/roles/search", user_api, search_roles, v1, needs_admin, cost::scan, search},
    {get, "/v3/auth/role/search", user_api, search_roles, result, needs_admin, cost::scan, search},

    {post, "/v1/auth/roles", user_api, add_role, rest_result, needs_admin, cost::small, add},
    {post, "/v3/auth/role", user_api, add_role, result, needs_admin, cost::small, add},

    {del, "/v1/auth/roles", user_api, delete_role, rest_result, needs_admin, cost::small, remove},
    {del, "/v3/auth/role", user_api, delete_role, result, needs_admin, cost::small, remove},
  };
}

} // namespace nacre
