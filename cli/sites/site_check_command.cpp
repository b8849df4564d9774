// nacre sites check: whether this site can take over from another one.
#include <sstream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/sites/site_texts.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

void print_standby_finding(std::ostream& out, const json_value& x) {
  auto items = x["items"].elements();
  out << "  " << printable(cell(x["name"])) << ": " << with_visible_characters(cell(x["what"]))
      << (items.empty() ? "\n" : ":\n");
  for (auto& one : items)
    out << "      " << with_visible_characters(cell(one)) << '\n';
  if (auto rest = x["count"].integer() - std::ssize(items); rest > 0)
    out << "      and " << rest << " more\n";
  out << "    remedy: " << with_visible_characters(cell(x["remedy"])) << '\n';
}

void check_standby_site(call& c) {
  auto json = c.node().get(std::string(sites_path) + "/check", {{"name", c["SITE"]}});
  json_answer document(json);
  if (document.root()["ready"].boolean() != true)
    c.status = exit_status::unhealthy;
  auto sites = document.root()["sites"].elements();
  std::ostringstream out;
  text_table kinds({"FINDING"});
  if (sites.empty())
    out << "This site follows no other one. See: nacre sites add --help\n";
  for (auto& site : sites) {
    auto findings = site["findings"].elements();
    out << "This site " << (findings.empty() ? "can" : "is not ready to") << " take over from "
        << printable(cell(site["name"])) << ".\n";
    for (auto& x : findings) {
      print_standby_finding(out, x);
      kinds.add({cell(x["name"])});
    }
    for (auto& x : site["notes"].elements())
      out << "  note: " << with_visible_characters(cell(x)) << '\n';
  }
  if (c["--output"] == "name")
    return c.show(json, kinds);
  c.show(json, out.str());
}

} // namespace

void add_site_check_command(command_table& table) {
  table.push_back({.subject = sites_subject,
                   .name = "sites check",
                   .help = "Checks whether this site can take over from another one: tokens, "
                           "users, networks, cluster names and mirrors. Exits with status 10 if it "
                           "finds a problem, or can't check something.",
                   .arguments = {{"SITE", "A followed site. Default: each one.", true}},
                   .run = check_standby_site});
}

} // namespace nacre::cli
