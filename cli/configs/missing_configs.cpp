// The command that explains why applications don't get their configurations.
#include "cli/configs/missing_configs.hpp"

#include <iostream>

#include "cli/all_nodes.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

std::string cause_text(const json_value& x) {
  auto cause = cell(x["cause"]);
  auto meant = x["meant"];
  return cause == "namespace-name"
           ? cell(x["namespaceId"]) + " is the name of a namespace. Use its id "
               + cell(meant["namespaceId"])
         : cause == "namespace" ? "it exists in the namespace " + cell(meant["namespaceId"])
         : cause == "group" ? "it exists in another group, as " + cell(meant["groupName"]) + "@@"
                                + cell(meant["dataId"])
         : cause == "extension" ? "it exists with another extension, as " + cell(meant["dataId"])
                                : "";
}

std::string ask_for_missing(call& c, bool of_all_namespaces) {
  fields parameters = {{"node", "all"}};
  if (!of_all_namespaces)
    parameters.emplace_back("namespaceId", c.namespace_id());
  return c.node().get("/nacre/admin/configs/missing", parameters);
}

void list_missing_configs(call& c) {
  auto json = ask_for_missing(c, !c.has("--namespace"));
  json_answer response(json);
  auto all = joined_in(c, response.root());
  text_table rows({"CONFIG", "NAMESPACE", "CLIENTS", "SUCH AS", "LIKELY CAUSE"});
  for (auto& x : all["configs"].elements()) {
    auto app = x["app"].text();
    rows.add({grouped_name(x["groupName"], x["dataId"]), cell(x["namespaceId"]), cell(x["clients"]),
              cell(x["ip"]) + (app.empty() ? "" : ' ' + app), x["cause"] ? cause_text(x) : "-"});
  }
  c.show(json, rows);
  report_missing_nodes(c, answers_of_nodes(response.root()));
  if (auto more = all["unlisted"].integer(); more > 0)
    std::cerr << "nacre: the nodes have " << more << " more" << std::endl;
}

} // namespace

void warn_of_missing_configs(call& c, bool is_empty) {
  constexpr std::size_t warnings_max = 3;
  try {
    auto json = ask_for_missing(c, false);
    json_answer response(json);
    std::size_t count = 0;
    for (auto& x : joined_in(c, response.root())["configs"].elements())
      if ((is_empty || x["cause"]) && ++count <= warnings_max)
        std::cerr << with_visible_characters(
          "warning: applications wait for " + grouped_name(x["groupName"], x["dataId"]) + " in "
          + cell(x["namespaceId"]) + ": "
          + (x["cause"] ? cause_text(x) : "it doesn't exist, see nacre import --help"))
                  << std::endl;
    if (count > warnings_max)
      std::cerr << "warning: nacre configs missing lists " << count - warnings_max << " more"
                << std::endl;
  } catch (const failure&) {
    return; // the warnings are only an addition
  }
}

void add_missing_configs_command(command_table& table) {
  table.push_back({.subject = "Configurations",
                   .name = "configs missing",
                   .help =
                     "Lists the configurations that applications wait for, but that don't exist. "
                     "Those with a likely cause come first. Without --namespace, it covers all.",
                   .run = list_missing_configs});
}

} // namespace nacre::cli
