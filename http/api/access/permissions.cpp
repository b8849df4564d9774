// /v1/auth/permissions and /v3/auth/permission: what the users with a role may do (Nacos
// `PermissionController`).
#include <algorithm>

#include "http/api/access/access_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/pages.hpp"
#include "http/api/spring_parameters.hpp"
#include "protocol/access/resource_pattern.hpp"

namespace nacre {

namespace {

struct permission_row {
  std::string_view role;
  const permission* what;
};

permission permission_in_request(const http_call& c) {
  auto resource = required_text(c, "resource");
  return {std::move(resource), required_text(c, "action")};
}

std::optional<reply> add_permission(http_call& c) {
  auto role = required_text(c, "role");
  auto what = permission_in_request(c);
  for (auto& complaint : {check_resource(what.resource), check_action(what.action)})
    if (complaint)
      refuse_value(c, *complaint);
  return change_and_answer(c, access::add_permission{std::move(role), std::move(what)},
                           "add permission ok!");
}

std::optional<reply> delete_permission(http_call& c) {
  auto role = required_text(c, "role");
  return change_and_answer(c, access::remove_permission{std::move(role), permission_in_request(c)},
                           "delete permission ok!");
}

std::optional<reply> list_permissions(http_call& c) {
  auto page = required_page(c);
  name_filter by_role(c, "role");
  std::vector<permission_row> rows;
  for (auto& [role, permissions] : c.context().access.table.now().view.state().permissions)
    if (by_role.matches(role))
      for (auto& x : permissions)
        rows.push_back({role, &x});
  return page_reply(c, page, rows, [](json_writer& out, const permission_row& x) {
    out.begin_object()
      .field("role", x.role)
      .field("resource", x.what->resource)
      .field("action", x.what->action)
      .end_object();
  });
}

/// Whether a role has exactly this permission. A stored `rw` counts for both actions. Answers with
/// a result object in v1, too.
std::optional<reply> has_permission(http_call& c) {
  auto role = required_text(c, "role");
  auto wanted = permission_in_request(c);
  auto& all = c.context().access.table.now().view.state().permissions;
  auto found = all.find(role);
  bool exists =
    found != all.end() && std::ranges::any_of(found->second, [&](auto& x) {
      return x.resource == wanted.resource && (x.action == "rw" || x.action == wanted.action);
    });
  return result_reply(exists ? "true" : "false");
}

std::optional<reply> get_permissions_v1(http_call& c) {
  return c.params.find("search") ? list_permissions(c) : has_permission(c);
}

} // namespace

std::vector<api_call> permission_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto add = "Gives a permission to a role";
  constexpr auto remove = "Takes a permission from a role";
  return {
    {get, "/v1/auth/permissions", user_api, get_permissions_v1, v1, needs_admin, cost::scan,
     "Lists the permissions of roles, or says whether a role has a permission"},
    {get, "/v3/auth/permission/list", user_api, list_permissions, result, needs_admin, cost::scan,
     "Lists the permissions of roles"},
    {get, "/v3/auth/permission", user_api, has_permission, result, needs_admin, cost::small,
     "Says whether a role has a permission"},

    {post, "/v1/auth/permissions", user_api, add_permission, rest_result, needs_admin, cost::small,
     add},
    {post, "/v3/auth/permission", user_api, add_permission, result, needs_admin, cost::small, add},

    {del, "/v1/auth/permissions", user_api, delete_permission, rest_result, needs_admin,
     cost::small, remove},
    {del, "/v3/auth/permission", user_api, delete_permission, result, needs_admin, cost::small,
     remove},
  };
}

} // namespace nacre
