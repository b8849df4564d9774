// The commands that switch the review of a namespace on and off.
#include <iostream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "protocol/wire/record_version.hpp"

namespace nacre::cli {

namespace {

constexpr auto review_path = "/nacre/admin/review";

std::string exempt_list(const json_value& names) {
  return join_list(names.elements(), ",", [](auto& x) { return x.string().value_or(""); });
}

void list_reviewed_namespaces(call& c) {
  auto json = c.node().get(review_path);
  json_answer answer(json);
  text_table rows({"NAMESPACE", "EXEMPT USERS", "EXEMPT GROUPS"});
  auto shown = [](const std::string& text) { return text.empty() ? "-" : text; };
  for (auto& x : answer.root()["namespaces"].elements())
    rows.add({cell(x["namespaceId"]), shown(exempt_list(x["exemptUsers"])),
              shown(exempt_list(x["exemptGroups"]))});
  c.show(json, rows);
}

/// A list that the user doesn't name stays as it is.
void require_review(call& c) {
  auto users = c["--exempt-users"];
  auto groups = c["--exempt-groups"];
  json_answer known(c.node().get(review_path));
  std::string seen(no_version);
  for (auto& x : known.root()["namespaces"].elements()) {
    if (cell(x["namespaceId"]) != c.namespace_id())
      continue;
    seen = x["version"].string().value_or(no_version);
    if (!c.has("--exempt-users"))
      users = exempt_list(x["exemptUsers"]);
    if (!c.has("--exempt-groups"))
      groups = exempt_list(x["exemptGroups"]);
  }
  auto shown = [](const std::string& text) { return text.empty() ? "none" : printable(text); };
  auto exempt = "Exempt users: " + shown(users) + ". Exempt groups: " + shown(groups) + '.';
  if (!c.has("--yes"))
    confirm_on_terminal("Configurations in " + c.place()
                        + " will only change by approved drafts. Applications that publish there "
                          "will be refused.\n"
                        + exempt + "\nContinue?");
  json_answer answer(c.node().send("PUT", review_path,
                                   {{"namespaceId", c.namespace_id()},
                                    {"exemptUsers", users},
                                    {"exemptGroups", groups},
                                    {"ifVersion", seen}}));
  for (auto& x : answer.root()["warnings"].elements())
    std::cerr << "warning: " << printable(cell(x)) << std::endl;
  c.out << "review on: " << printable(c.namespace_id()) << ". " << exempt << '\n';
}

void end_review(call& c) {
  if (!c.has("--yes"))
    confirm_on_terminal("Let users publish without a review in " + c.place()
                        + "? Its drafts stay, and scheduled ones will be published.");
  c.node().send("DELETE", review_path, {{"namespaceId", c.namespace_id()}});
  c.out << "review off: " << printable(c.namespace_id()) << '\n';
}

} // namespace

void add_review_commands(command_table& table) {
  constexpr auto subject = "Review of configurations";
  const option yes{"--yes", "", "Don't ask first."};
  table.push_back({.subject = subject,
                   .name = "review list",
                   .help = "Lists the namespaces that require a review.",
                   .run = list_reviewed_namespaces});
  table.push_back(
    {.subject = subject,
     .name = "review on",
     .help = "Requires a review in a namespace. If it has one, this changes its exemptions.",
     .options = {{"--exempt-users", "NAMES", "Users who publish directly, separated by commas."},
                 {"--exempt-groups", "NAMES", "Groups of configurations that need no review."},
                 yes},
     .run = require_review});
  table.push_back({.subject = subject,
                   .name = "review off",
                   .help = "Lets users publish directly again.",
                   .options = {yes},
                   .run = end_review});
}

} // namespace nacre::cli
