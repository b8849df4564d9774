#include "cli/user_calls.hpp"

#include "cli/confirm.hpp"
#include "cli/pages.hpp"
#include "cli/text_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"

namespace nacre::cli {

bool user_exists(node_client& node, const std::string& user) {
  bool exists = false;
  read_pages(node, "/v3/auth/user/list", {{"search", "accurate"}, {"username", user}},
             [&](const json_value&) { exists = true; });
  return exists;
}

std::vector<std::string> users_with_role(node_client& node, const std::string& role) {
  std::vector<std::string> users;
  read_pages(node, "/v3/auth/role/list", {{"search", "accurate"}, {"role", role}},
             [&](const json_value& x) { users.push_back(cell(x["username"])); });
  return users;
}

std::vector<std::string> permissions_of_role(node_client& node, const std::string& role) {
  std::vector<std::string> permissions;
  read_pages(node, "/v3/auth/permission/list", {{"search", "accurate"}, {"role", role}},
             [&](const json_value& x) {
               permissions.push_back(cell(x["resource"]) + ' ' + cell(x["action"]));
             });
  return permissions;
}

void remove_own_permissions(node_client& node, const std::string& user, std::ostream& out) {
  auto permissions = permissions_of_role(node, user);
  if (permissions.empty())
    return;
  node.send("DELETE", "/v3/auth/role", {{"role", user}});
  out << "removed " << counted(std::ssize(permissions), "permission")
      << " of the former user: " << name_list(permissions) << '\n';
}

std::vector<std::string> grant(node_client& node, const std::string& user,
                               const std::string& resource, const std::string& action,
                               std::ostream& out) {
  auto others = users_with_role(node, user);
  if (std::erase(others, user) == 0) {
    if (others.empty())
      remove_own_permissions(node, user, out);
    else
      confirm_on_terminal(
        "Others have the role " + printable(user) + ": " + name_list(others)
        + ". The user would get its permissions, and they the new one.\nContinue?");
    node.send("POST", "/v3/auth/role", {{"username", user}, {"role", user}});
  }
  node.send("POST", "/v3/auth/permission",
            {{"role", user}, {"resource", resource}, {"action", action}});
  return others;
}

std::string name_list(const std::vector<std::string>& names) {
  return join_list(names, ", ", printable);
}

} // namespace nacre::cli
