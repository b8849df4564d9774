// The command that explains why applications don't get their configurations.
#include "cli/missing_configs.hpp"

#include <iostream>
#include <map>

#include "cli/all_nodes.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

struct awaited_config {
  std::int64_t clients = 0;
  std::string example;
  std::string cause;
};

/// By whether the cause is unknown, the namespace and the name.
using awaited_list = std::map<std::tuple<bool, std::string, std::string>, awaited_config>;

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

awaited_list sum_of(const std::vector<node_answer>& answers) {
  awaited_list all;
  for (auto& node : answers)
    for (auto& x : node.answer["configs"].elements()) {
      auto cause = cause_text(x);
      auto& sum =
        all[{cause.empty(), cell(x["namespaceId"]), grouped_name(x["groupName"], x["dataId"])}];
      auto app = x["app"].string().value_or("");
      sum = {sum.clients + integer(x["clients"]),
             cell(x["ip"]) + (app.empty() ? "" : ' ' + std::string(app)), std::move(cause)};
    }
  return all;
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
  auto answers = answers_of_nodes(response.root());
  text_table rows({"CONFIG", "NAMESPACE", "CLIENTS", "SUCH AS", "LIKELY CAUSE"});
  for (auto& [key, x] : sum_of(answers))
    rows.add({std::get<2>(key), std::get<1>(key), std::to_string(x.clients), x.example,
              x.cause.empty() ? "-" : x.cause});
  c.show(json, rows);
  report_missing_nodes(c, answers);
  for (auto& x : answers) {
    if (auto more =
          integer(x.answer["total"]) - static_cast<std::int64_t>(x.answer["configs"].size());
        more > 0)
      std::cerr << "nacre: " << with_visible_characters(x.node) << " has " << more << " more"
                << std::endl;
  }
}

} // namespace

void warn_of_missing_configs(call& c, bool is_empty) {
  constexpr std::size_t warnings_max = 3;
  try {
    auto json = ask_for_missing(c, false);
    json_answer response(json);
    std::size_t count = 0;
    for (auto& [key, x] : sum_of(answers_of_nodes(response.root())))
      if ((is_empty || !x.cause.empty()) && ++count <= warnings_max)
        std::cerr << with_visible_characters(
          "warning: applications wait for " + std::get<2>(key) + " in " + std::get<1>(key) + ": "
          + (x.cause.empty() ? "it doesn't exist, see nacre import --help" : x.cause))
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
