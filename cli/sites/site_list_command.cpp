// nacre sites: what this site has of others, and how old it is.
#include <sstream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/sites/site_texts.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

std::string texts_or_dash(const json_value& all) {
  auto text = join_list(all.elements(), ",", cell);
  return text.empty() ? "-" : text;
}

std::string copy_problem(const json_value& x) {
  auto problem = cell(x["problem"]);
  return problem.empty() ? "-" : problem + " (seen by " + cell(x["node"]) + ')';
}

text_table followed_table(const json_value& sites) {
  text_table rows(
    {"SITE", "STATE", "AGE", "SERVICES", "INSTANCES", "LEFT OUT", "USED BY", "PROBLEM"});
  for (auto& x : sites.elements()) {
    std::int64_t left_out = 0;
    for (auto& [reason, count] : x["leftOut"].members())
      left_out += count.integer();
    rows.add({cell(x["name"]), cell(x["state"]), age_text(x["ageMs"].integer()),
              cell(x["services"]), cell(x["instances"]), std::to_string(left_out),
              counted(x["usedBy"].integer(), "service"), copy_problem(x)});
  }
  return rows;
}

text_table site_settings_table(const json_value& sites) {
  text_table rows({"SITE", "FOLLOWS", "NETWORKS", "DUBBO", "USER", "SERVERS"});
  auto or_dash = [](const json_value& x) { return cell(x).empty() ? "-" : cell(x); };
  for (auto& x : sites.elements())
    rows.add({cell(x["name"]), texts_or_dash(x["follows"]), or_dash(x["networks"]),
              x["dubbo"].boolean() == true ? "yes" : "no", or_dash(x["username"]),
              texts_or_dash(x["servers"])});
  return rows;
}

text_table mirrors_table(const json_value& mirrors) {
  text_table rows({"GROUP", "HOME", "STATE", "AGE", "CONFIGURATIONS", "DIFFERENT", "PROBLEM"});
  for (auto& x : mirrors.elements())
    rows.add({cell(x["name"]), cell(x["home"]), cell(x["state"]), age_text(x["ageMs"].integer()),
              cell(x["configurations"]), cell(x["different"]), copy_problem(x)});
  return rows;
}

text_table minimums_table(const json_value& minimums) {
  text_table rows({"NAMESPACE", "SERVICE", "MIN"});
  for (auto& x : minimums.elements())
    rows.add(
      {cell(x["namespaceId"]),
       cell(x["serviceName"]).empty() ? "all" : grouped_name(x["groupName"], x["serviceName"]),
       cell(x["min"])});
  return rows;
}

void print_evacuation(std::ostream& out, const std::string& site, const json_value& x) {
  if (!x.is_object())
    return;
  auto reason = cell(x["reason"]);
  out << '\n'
      << site << " was evacuated at " << time_text(x["since"].integer()) << " by "
      << printable(cell(x["by"])) << (reason.empty() ? "" : ": ") << with_visible_characters(reason)
      << '\n';
}

void list_sites(call& c) {
  auto json = c.node().get(sites_path);
  json_answer document(json);
  auto x = document.root();
  auto rows = followed_table(x["sites"]);
  if (c["--output"] == "name")
    return c.show(json, rows);
  std::ostringstream text;
  if (rows.size() == 0)
    text << "This site follows no other one. See: nacre sites add --help\n";
  else
    rows.print(text);
  for (auto& more : {mirrors_table(x["mirrors"]), minimums_table(x["minimums"]),
                     site_settings_table(x["sites"])})
    if (more.size() > 0)
      more.print(text << '\n');
  print_evacuation(text, "This site", x["evacuation"]);
  for (auto& site : x["sites"].elements())
    print_evacuation(text, printable(cell(site["name"])), site["evacuation"]);
  for (auto& group : x["ownGroups"].elements())
    text << "\nThe home of "
         << printable(cell(group["namespaceId"]) + '/' + cell(group["groupName"]))
         << " is here, whatever the home of its namespace is.\n";
  for (auto& group : x["secondHomes"].elements())
    text << '\n'
         << printable(cell(group["home"])) << " may still accept changes for "
         << printable(cell(group["namespaceId"]) + '/' + cell(group["groupName"]))
         << ", whose home is here now. Make it a mirror there, with nacre sites home.\n";
  c.show(json, text.str());
}

} // namespace

void add_site_list_command(command_table& table) {
  table.push_back({.subject = sites_subject,
                   .name = "sites list",
                   .help = "Lists the followed sites and the mirrors, with the age of their data.",
                   .run = list_sites});
}

} // namespace nacre::cli
