// The commands that move calls between sites.
#include <iostream>
#include <sstream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/namespaces.hpp"
#include "cli/naming/service_name.hpp"
#include "cli/sites/site_texts.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "protocol/sites/site_state.hpp"

namespace nacre::cli {

namespace {

std::string site_path(std::string_view rest) { return std::string(sites_path).append(rest); }

void confirm_effect(const call& c, const std::string& effect) {
  std::cerr << effect << std::flush;
  if (!c.has("--yes"))
    confirm("Continue?", "nothing was changed; use --yes if you want this");
}

void set_min(call& c) {
  auto scope = c.has("SERVICE") ? c.admin_service() : fields{{"namespaceId", c.namespace_id()}};
  if (!c.has("SERVICE") && c.has("--group"))
    throw failure("min is set for one service or for a whole namespace, not for a group",
                  exit_status::wrong_usage);
  auto what = printable(c.has("SERVICE") ? c["SERVICE"] + " in " + c.namespace_id()
                                         : "the namespace " + c.namespace_id());
  if (c["MIN"] == "default")
    return c.show(c.node().send("DELETE", site_path("/min"), scope),
                  what + " has no rule of its own now\n");
  scope.emplace_back("min", c["MIN"]);
  auto json = c.node().send("POST", site_path("/min"), scope);
  if (!c.has("SERVICE"))
    warn_of_unknown_namespace(c.node(), c.namespace_id());
  else if (!json_answer(c.node().get(site_path("/service"), c.admin_service()))
              .root()["sites"]
              .is_object())
    std::cerr << "warning: no followed site has " << what << " at present" << std::endl;
  c.show(json, "min of " + what + " is " + printable(c["MIN"]) + '\n');
}

// --- evacuation ---

std::string evacuation_effect(const std::string& site, const json_value& x) {
  bool is_here = site == this_site;
  auto name = is_here ? "this site" : printable(site);
  auto there = is_here ? "here" : "at " + name;
  std::ostringstream out;
  out << "Callers will avoid " << name << " for " << counted(x["moving"].integer(), "service")
      << ".\n";
  std::vector<std::string> names;
  for (auto& one : x["staying"]["services"].elements())
    names.push_back(service_name(one));
  if (auto count = x["staying"]["count"].integer(); count > 0)
    out << "For " << count << ", no other site can be used, so calls stay " << there << ": "
        << some_names(names, count) << ".\n";
  names.clear();
  for (auto& one : x["keepingClusters"]["services"].elements())
    names.push_back(service_name(one));
  if (auto count = x["keepingClusters"]["count"].integer(); count > 0)
    out << "For " << count << ", the other sites lack a cluster name, so its instances " << there
        << " still get calls: " << some_names(names, count) << ".\n";
  names.clear();
  for (auto& one : x["shrinking"]["services"].elements())
    names.push_back(service_name(one) + " (" + cell(one["instances"]) + ' ' + there + ", "
                    + cell(one["instancesElsewhere"]) + " elsewhere)");
  if (auto count = x["shrinking"]["count"].integer(); count > 0)
    out << "For " << count << ", the other sites have fewer instances: " << some_names(names, count)
        << ".\n";
  return out.str();
}

void evacuate(call& c) {
  auto site = c.has("SITE") ? c["SITE"] : std::string(this_site);
  auto name = site == this_site ? "this site" : printable(site);
  fields parameters = {{"name", site}};
  if (c.has("--undo"))
    return c.show(c.node().send("DELETE", site_path("/evacuation"), parameters),
                  "the evacuation of " + name + " has ended\n");
  json_answer preview(c.node().get(site_path("/evacuation/preview"), parameters));
  confirm_effect(c, evacuation_effect(site, preview.root()));
  parameters.emplace_back("reason", c["--reason"]);
  c.show(c.node().send("POST", site_path("/evacuation"), parameters),
         name + " is evacuated. Clients cache lists, so wait a minute before you stop anything\n");
}

} // namespace

void add_site_control_commands(command_table& table) {
  const option yes{"--yes", "", "Don't ask."};
  table.push_back(
    {.subject = sites_subject,
     .name = "sites min",
     .help = "Sets below how many instances callers also get those of other sites.",
     .arguments = {{"MIN", "A number such as 3, or a share of all sites such as 30%. 0 never uses "
                           "other sites. default removes the rule. Without a rule, it is 1."},
                   {"SERVICE", "Default: all services of the namespace.", true}},
     .run = set_min});
  table.push_back(
    {.subject = sites_subject,
     .name = "sites evacuate",
     .help = "Moves calls away from a site, where other sites have instances.",
     .arguments = {{"SITE",
                    "A followed site, which only the callers of this site then avoid. Default: "
                    "this site, for all callers.",
                    true}},
     .options = {{"--reason", "TEXT", "A reason that other operators see."},
                 {"--undo", "", "End the evacuation."},
                 yes},
     .run = evacuate});
}

} // namespace nacre::cli
