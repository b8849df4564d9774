// The command that copies the users of Nacos.
#include <sstream>

#include "cli/bridge/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

/// Without a terminal, the answer is no.
bool may_remove(const call& c, const json_value& preview) {
  if (c.has("--yes") || preview["removals"].size() == 0)
    return true;
  try {
    confirm("This will:\n" + lines_of_texts(preview["additions"], "  ")
              + lines_of_texts(preview["removals"], "  ") + "Make the removals too?",
            "");
    return true;
  } catch (const failure&) {
    return false;
  }
}

void copy_nacos_users(call& c) {
  auto login = nacos_administrator(c);
  auto send = [&](const std::string& name, const std::string& value) {
    auto all = login;
    all.emplace_back(name, value);
    return c.node().send("POST", std::string(bridges_path) + "/users", all);
  };
  json_answer preview(send("dryRun", "true"));
  auto json =
    send("removalsId", may_remove(c, preview.root()) ? cell(preview.root()["removalsId"]) : "");
  json_answer document(json);
  auto x = document.root();
  bool are_removals_left = x["removals"].size() > 0 && x["removed"].boolean() != true;
  std::ostringstream out;
  out << lines_of_texts(x["additions"], "")
      << lines_of_texts(x["removals"], are_removals_left ? "not done: " : "") << "copied "
      << counted(x["users"].integer(), "user") << " with their passwords, "
      << counted(x["changes"].integer(), "change") << " in total\n"
      << lines_of_texts(x["blocked"], "not copied: ") << lines_of_texts(x["kept"], "stays: ")
      << lines_of_texts(x["notes"], "note: ")
      << lines_of_texts(x["regularExpressions"],
                        "warning: nacre only knows * as a wildcard, so replace this permission: ");
  if (are_removals_left)
    out << "nothing was removed: repeat the command and confirm, or use --yes\n";
  if (x["failed"].integer() > 0)
    out << x["failed"].integer()
        << " failed, the last one because: " << printable(cell(x["problem"])) << '\n';
  if (are_removals_left || x["blocked"].size() > 0 || x["failed"].integer() > 0)
    c.status = exit_status::unhealthy;
  c.show(json, out.str());
}

} // namespace

void add_bridge_users_command(command_table& table) {
  add_bridge_command(
    table, "users",
    "Copies the users of Nacos with their passwords, roles and permissions. Can be repeated.",
    {bridge_argument()},
    {administrator_option(), {"--yes", "", "Don't ask before removing what Nacos no longer has."}},
    copy_nacos_users);
}

} // namespace nacre::cli
