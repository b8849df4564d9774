// The commands that manage users and their permissions.
#include <algorithm>
#include <functional>
#include <iostream>
#include <map>

#include "cli/access/user_calls.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/local_node.hpp"
#include "cli/pages.hpp"
#include "cli/read_password.hpp"
#include "config/config_error.hpp"
#include "protocol/access/access_state.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/access/resource_pattern.hpp"

namespace nacre::cli {

namespace {

void append(std::string& list, const std::string& item) {
  list += (list.empty() ? "" : ", ") + item;
}

std::string no_such_user(const call& c) {
  return (has_outside_prefix(c["USER"]) ? "there is no entry " : "there is no user ")
         + in_quotes(c["USER"]) + ", see nacre users";
}

/// A removal that has nothing to remove succeeds, so that a script can run twice.
void warn_of_nothing_to_remove(const std::string& why) {
  std::cerr << "warning: " << why << std::endl;
}

/// Only for the wording. A removal is always sent, because the node may lack the latest changes.
bool may_exist(const std::function<bool()>& is_listed) {
  try {
    return is_listed();
  } catch (const server_failure&) {
    return true;
  }
}

void list_users(call& c) {
  std::map<std::string, std::string> roles;
  read_pages(c.node(), "/v3/auth/role/list", {{"search", "accurate"}},
             [&](const json_value& x) { append(roles[cell(x["username"])], cell(x["role"])); });
  text_table rows({"USER", "ROLES"});
  auto json =
    read_pages(c.node(), "/v3/auth/user/list", {{"search", "accurate"}}, [&](const json_value& x) {
      rows.add({cell(x["username"]), roles[cell(x["username"])]});
    });
  c.show(json, rows);
}

void add_user(call& c) {
  auto password = has_outside_prefix(c["USER"])
                    ? std::string()
                    : read_password("Password for " + printable(c["USER"]) + ": ", true);
  if (!has_outside_prefix(c["USER"]) || !user_exists(c.node(), c["USER"]))
    c.node().send("POST", "/v3/auth/user",
                  {{"username", c["USER"]}, {"password", password}, {"mayExist", "true"}});
  c.out << "user added: " << printable(c["USER"]) << '\n';
  if (has_outside_prefix(c["USER"]))
    c.out << "this entry has no password: it holds permissions for company logins\n";
}

std::string read_new_password(const call& c) {
  return read_password("New password for " + printable(c["USER"]) + ": ", true);
}

void send_password(call& c, node_client& node, const std::string& password) {
  node.send("PUT", "/v3/auth/user", {{"username", c["USER"]}, {"newPassword", password}});
  c.out << "password changed: " << printable(c["USER"]) << '\n';
}

void change_password(call& c) {
  auto password = read_new_password(c);
  send_password(c, c.node(), password);
}

/// @param code the secret of the node. @returns false if there is an administrator
bool create_admin(node_client& node, const std::string& code, const std::string& password) {
  try {
    node.send("POST", "/v1/auth/users/admin", {{"code", code}, {"password", password}});
    return true;
  } catch (const failure& refused) {
    if (!std::string_view(refused.what()).starts_with("have admin user"))
      throw;
    return false;
  }
}

/// Needs no login, because the node on this machine accepts the secret in its data folder.
void change_password_here(call& c) {
  auto found = c.node_here();
  auto& opts = found.values;
  if (!found.problem.empty() && !found.names_port)
    throw failure(found.denied.empty() ? found.problem
                                       : "can't read " + found.denied.string() + ". Use sudo");
  auto address = local_address(opts);
  auto secret = local_authorization(address, opts.data_dir);
  node_client node(
    {{.address = address, .context_path = opts.http.context_path, .authorization = secret}},
    c.timeout());
  auto password = read_new_password(c);
  if (c["USER"] == admin_name && create_admin(node, secret.substr(secret.rfind(' ') + 1), password))
    c.out << "administrator created: " << admin_name << '\n';
  else
    send_password(c, node, password);
}

void remove_user(call& c) {
  bool existed = may_exist([&] { return user_exists(c.node(), c["USER"]); });
  auto name = printable(c["USER"]);
  if (!c.has("--yes"))
    confirm_on_terminal("Remove the user " + name + " and their permissions from " + c.node().name()
                        + '?');
  json_answer answer(c.node().send("DELETE", "/nacre/admin/users", {{"username", c["USER"]}}));
  if (existed)
    c.out << "user removed: " << name << '\n';
  else
    warn_of_nothing_to_remove(no_such_user(c));
  if (answer.root()["loginsEnded"].boolean() == true)
    c.out << "logins ended: " << name << '\n';
  else if (is_outside_person(c["USER"]))
    std::cerr << "warning: the user's tokens stay valid. Ending them needs this kind of company "
                 "login, and in 0.3.0 also that all listed members have started"
              << std::endl;
  if (auto others = others_with_role(c.node(), c["USER"]); existed && !others.empty())
    c.out << "the role " << name << " stays, because others have it: " << name_list(others) << '\n';
}

void allow(call& c) {
  if (!user_exists(c.node(), c["USER"]))
    throw failure(no_such_user(c), exit_status::not_found);
  auto& user = c["USER"];
  auto others = grant(c.node(), user, permission_list({c["RESOURCE"]}, c["ACTION"]));
  c.out << printable(user) << " may now access " << printable(c["RESOURCE"]) << '\n';
  if (!others.empty())
    c.out << "others have the role " << printable(user) << " too: " << name_list(others) << '\n';
}

void forbid(call& c) {
  auto permission = c["RESOURCE"] + ' ' + c["ACTION"];
  std::vector<std::string> known;
  bool existed = may_exist([&] {
    known = permissions_of_role(c.node(), c["USER"]);
    bool is_granted = std::erase(known, permission) > 0;
    for (const auto& role : other_roles_of(c.node(), c["USER"]))
      known.append_range(role == admin_role ? std::vector<std::string>{"* rw"}
                                            : permissions_of_role(c.node(), role));
    return is_granted;
  });
  c.node().send("DELETE", "/v3/auth/permission",
                {{"role", c["USER"]}, {"resource", c["RESOURCE"]}, {"action", c["ACTION"]}});
  if (existed)
    c.out << "permission removed: " << printable(c["RESOURCE"]) << '\n';
  auto with_namespace = [](const std::string& x) { return x.starts_with(':') ? "public" + x : x; };
  for (const auto& other : known)
    if (auto gap = other.rfind(' ');
        other.find_first_of(c["ACTION"], gap) != std::string::npos
        && matches_wildcards(with_namespace(c["RESOURCE"]), with_namespace(other.substr(0, gap))))
      throw failure(printable(c["USER"]) + " still has the permission " + in_quotes(other)
                    + ". Forbid that one for its role, and allow what should stay");
  if (!existed)
    warn_of_nothing_to_remove("the role " + printable(c["USER"]) + " has no permission "
                              + in_quotes(permission) + ", see nacre users permissions");
}

void unlink_account(call& c) {
  c.node().send("DELETE", "/nacre/admin/account-links", {{"username", c["USER"]}});
  c.out << "unlinked: the next account that logs in as " << printable(c["USER"])
        << " gets its permissions\n";
}

void list_permissions(call& c) {
  text_table rows({"ROLE", "RESOURCE", "ACTION"});
  auto json = read_pages(c.node(), "/v3/auth/permission/list", {{"search", "accurate"}},
                         [&](const json_value& x) {
                           rows.add({cell(x["role"]), cell(x["resource"]), cell(x["action"])});
                         });
  c.show(json, rows);
}

} // namespace

void add_user_commands(command_table& table) {
  constexpr auto subject = "Users";
  const argument user{"USER", "The name of the user."};
  const argument resource{"RESOURCE", "Such as 'public:*:*' for all of the public namespace."};
  const argument action{"ACTION", "r to read, w to write, or rw."};
  auto options_here = node_options();
  options_here.push_back(local_context_option());
  table.push_back({.subject = subject,
                   .name = "users list",
                   .help = "Lists the users and their roles.",
                   .run = list_users});
  table.push_back(
    {.subject = subject,
     .name = "users add",
     .help = "Creates a user. Reads the password from the terminal or standard input. Names that "
             "start with ldap:, oidc: or group: belong to company logins, and have none.",
     .arguments = {user},
     .run = add_user});
  table.push_back({.subject = subject,
                   .name = "users password",
                   .help = "Changes a password. Reads it from the terminal or standard input.",
                   .arguments = {user},
                   .run = change_password});
  table.push_back(
    {.subject = subject,
     .name = "users remove",
     .help = "Deletes a user, with the permissions from users allow. For a name such as ldap:ann, "
             "also ends the logins if there is no entry.",
     .arguments = {user},
     .options = {{"--yes", "", "Don't ask."}},
     .run = remove_user});
  table.push_back({.subject = subject,
                   .name = "users unlink",
                   .help =
                     "Lets another account of LDAP or OIDC take over a name such as ldap:ann, "
                     "with its permissions.",
                   .arguments = {user},
                   .run = unlink_account});
  table.push_back({.subject = subject,
                   .name = "users permissions",
                   .help = "Lists the permissions of each role.",
                   .run = list_permissions});
  table.push_back({.subject = subject,
                   .name = "users allow",
                   .help = "Grants a user a permission, through a role of the same name.",
                   .arguments = {user, resource, action},
                   .run = allow});
  table.push_back({.subject = subject,
                   .name = "users forbid",
                   .help = "Revokes a permission from the role with the name of a user. The "
                           "resource and the action must match the grant.",
                   .arguments = {user, resource, action},
                   .run = forbid});
  table.push_back({.subject = subject,
                   .name = "password",
                   .help = "Sets a password through the node on this machine, without a login. "
                           "Creates the first administrator, nacos.",
                   .arguments = {user},
                   .options = std::move(options_here),
                   .on = machine::this_one,
                   .run = change_password_here});
}

} // namespace nacre::cli
