#include "cli/access/user_calls.hpp"

#include "cli/confirm.hpp"
#include "cli/pages.hpp"
#include "cli/text_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre::cli {

bool user_exists(node_client& node, const std::string& user) {
  bool exists = false;
  read_pages(node, "/v3/auth/user/list", {{"search", "accurate"}, {"username", user}},
             [&](const json_value&) { exists = true; });
  return exists;
}

std::vector<std::string> other_roles_of(node_client& node, const std::string& user) {
  std::vector<std::string> roles;
  read_pages(node, "/v3/auth/role/list", {{"search", "accurate"}, {"username", user}},
             [&](const json_value& x) { roles.push_back(cell(x["role"])); });
  std::erase(roles, user);
  return roles;
}

std::vector<std::string> permissions_of_role(node_client& node, const std::string& role) {
  std::vector<std::string> permissions;
  read_pages(node, "/v3/auth/permission/list", {{"search", "accurate"}, {"role", role}},
             [&](const json_value& x) {
               permissions.push_back(cell(x["resource"]) + ' ' + cell(x["action"]));
             });
  return permissions;
}

std::vector<std::string> others_with_role(node_client& node, const std::string& user,
                                          bool* has_it) {
  std::vector<std::string> users;
  read_pages(node, "/v3/auth/role/list", {{"search", "accurate"}, {"role", user}},
             [&](const json_value& x) { users.push_back(cell(x["username"])); });
  auto own = std::erase(users, user);
  if (has_it)
    *has_it = own > 0;
  return users;
}

std::string permission_list(const std::vector<std::string>& resources, const std::string& action) {
  json_writer out;
  out.begin_array();
  for (auto& x : resources)
    out.begin_object().field("resource", x).field("action", action).end_object();
  return out.end_array().take();
}

std::vector<std::string> grant(node_client& node, const std::string& user,
                               const std::string& permissions) {
  bool has_role = false;
  auto others = others_with_role(node, user, &has_role);
  if (!has_role && !others.empty())
    confirm_on_terminal("Others have the role " + printable(user) + ": " + name_list(others)
                        + ". The user would get its permissions, and they the new one.\nContinue?");
  json_writer name;
  name.begin_array().string(user).end_array();
  node.send("PUT", "/nacre/admin/roles",
            {{"role", user}, {"addUsers", name.take()}, {"grant", permissions}});
  return others;
}

std::string name_list(const std::vector<std::string>& names) {
  return join_list(names, ", ", printable);
}

} // namespace nacre::cli
