// nacre whoami: the user of the commands, and what they may do on which node.
#include "cli/access/permission_text.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

std::string user_text(const json_value& me) {
  bool is_admin = me["admin"].boolean() == true;
  auto user = me["user"].string();
  if (me["authentication"].boolean() != true)
    return "Authentication is disabled, so everyone has full access.\n";
  if (!user)
    return me["hasAdmin"].boolean().value_or(true)
             ? "You are not logged in, see nacre context add --help.\n"
             : "There is no administrator yet. To create one, run nacre password nacos on the "
               "machine of the node.\n";
  auto name = printable(*user);
  if (is_admin)
    return "You are " + name + ", an administrator with full access.\n";
  auto permissions = me["permissions"].elements();
  if (permissions.empty())
    return "You are " + name + ", and have no permissions.\n";
  auto text = "You are " + name + ", and may\n";
  for (auto& x : permissions)
    text += "  " + permission_text(cell(x["resource"]), cell(x["action"])) + '\n';
  return text;
}

void show_user(call& c) {
  auto json = c.node().get("/nacre/admin/me");
  json_answer answer(json);
  auto me = answer.root();
  if (c["--output"] == "name") {
    c.out << printable(me["user"].string().value_or("")) << '\n';
    return;
  }
  c.show(json, user_text(me) + "Node: " + printable(cell(me["self"])) + ", nacre "
                 + printable(cell(me["version"])) + '\n');
}

} // namespace

void add_whoami_command(command_table& table) {
  table.push_back({.subject = "Users",
                   .name = "whoami",
                   .help = "Shows the current user, their permissions, and the node.",
                   .run = show_user});
}

} // namespace nacre::cli
