// The commands that list services, their instances and their subscribers.
#include <algorithm>
#include <map>
#include <set>
#include <sstream>

#include "cli/all_nodes.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/inspect/traces.hpp"
#include "cli/pages.hpp"
#include "cli/sites/site_texts.hpp"
#include "cli/units.hpp"
#include "config/join_list.hpp"

namespace nacre::cli {

namespace {

constexpr auto instances_path = "/v3/admin/ns/instance/list";

void list_services(call& c) {
  bool only_unhealthy = c.has("--unhealthy");
  if (only_unhealthy && c["--output"] == "json")
    throw failure("--unhealthy doesn't work with -o json, which has all services",
                  exit_status::wrong_usage);
  text_table rows({"SERVICE", "CLUSTERS", "INSTANCES", "HEALTHY"});
  auto json = read_pages(
    c.node(), "/v3/admin/ns/service/list",
    {{"namespaceId", c.namespace_id()},
     {"serviceNameParam", c["TEXT"]},
     {"groupNameParam", c["--group"]}},
    [&](const json_value& x) {
      if (only_unhealthy && x["ipCount"].integer() == x["healthyInstanceCount"].integer())
        return;
      rows.add({grouped_name(x["groupName"], x["name"]), cell(x["clusterCount"]),
                cell(x["ipCount"]), cell(x["healthyInstanceCount"])});
    });
  if (rows.size() == 0)
    c.require_namespace();
  c.show(json, rows);
}

/// The state for consumers, who never see instances that are offline.
std::string state_of(const json_value& instance) {
  if (!instance["enabled"].boolean().value_or(true))
    return "offline";
  return instance["healthy"].boolean().value_or(true) ? "healthy" : "unhealthy";
}

std::string metadata_cell(const json_value& instance) {
  return join_list(instance["metadata"].members(), ",",
                   [](auto& x) { return std::string(x.first) + '=' + cell(x.second); });
}

/// The instances at other sites. Scripts that read names or JSON only get own instances,
/// which they can change.
std::string foreign_instances(call& c) {
  if (c.has("--output") && c["--output"] != "table")
    return {};
  try {
    return c.node().get(std::string(sites_path) + "/service", c.admin_service());
  } catch (const failure&) {
    return {}; // the list is useful without this
  }
}

void list_instances(call& c) {
  auto json = c.node().get(instances_path, c.service());
  json_answer answer(json);
  json_answer foreign(foreign_instances(c));
  auto sites = foreign.root()["sites"];
  text_table::cells header = {"INSTANCE", "STATE", "WEIGHT", "CLUSTER", "KIND", "METADATA"};
  if (sites.is_object())
    header.insert(header.begin() + 1, "SITE");
  text_table rows(header);
  auto add = [&](const json_value& x, const std::string& site, const std::string& state) {
    text_table::cells row = {cell(x["ip"]) + ':' + cell(x["port"]),
                             state,
                             cell(x["weight"]),
                             cell(x["clusterName"]),
                             x["ephemeral"].boolean().value_or(true) ? "ephemeral" : "persistent",
                             metadata_cell(x)};
    if (sites.is_object())
      row.insert(row.begin() + 1, site);
    rows.add(std::move(row));
  };
  auto is_avoided = [&, kept = sites["keptClusters"].elements()](const json_value& x) {
    return sites["hidesOwnInstances"].boolean() == true
           && std::ranges::none_of(
             kept, [&](auto& name) { return cell(name) == cell(x["clusterName"]); });
  };
  for (auto& x : answer.root()["data"].elements())
    add(x, "here", is_avoided(x) && state_of(x) == "healthy" ? "unused" : state_of(x));
  for (auto& site : sites["others"].elements())
    for (auto& x : site["instances"].elements())
      add(x, cell(site["name"]), x["used"].boolean() == true ? "healthy" : "unused");
  c.show(json, rows);
}

/// The nodes that any of the pages names as incomplete.
std::vector<node_answer> incomplete_nodes(const std::string& pages) {
  std::set<std::string> names;
  std::vector<node_answer> nodes;
  std::istringstream lines(pages);
  for (std::string line; std::getline(lines, line);) {
    json_answer page(line);
    for (auto& x : page.root()["data"]["incomplete"].elements())
      if (names.insert(cell(x)).second)
        nodes.push_back({cell(x), {}, "it has not reported all of its subscribers"});
  }
  return nodes;
}

/// Whether subscribers have the current list, by address, application and client. If several share
/// these, a late one counts.
std::map<text_table::cells, std::string> list_states(call& c) {
  std::map<text_table::cells, std::string> states;
  if (c.has("--output") && c["--output"] != "table")
    return states;
  try {
    json_answer trace(joined_trace(c, "0"));
    for (auto& x : trace.root()["subscribers"].elements())
      states.try_emplace({cell(x["address"]), cell(x["app"]), cell(x["agent"])},
                         x["current"].boolean() == true ? "current" : "late " + lateness(x));
    warn_of_empty_list(trace.root());
  } catch (const failure&) {
    return {}; // the list is useful without this
  }
  return states;
}

void list_subscribers(call& c) {
  text_table rows({"ADDRESS", "APPLICATION", "CLIENT", "LIST"});
  std::optional<std::map<text_table::cells, std::string>> states;
  auto json =
    read_pages(c.node(), "/v3/admin/ns/service/subscribers", c.service(), [&](const json_value& x) {
      if (!states)
        states = list_states(c);
      text_table::cells row = {cell(x["address"]), cell(x["appName"]), cell(x["agent"])};
      row.push_back(states->try_emplace(row, "unknown").first->second);
      rows.add(std::move(row));
    });
  if (!report_missing_nodes(c, incomplete_nodes(json)) && rows.size() == 0)
    c.node().get(instances_path, c.service()); // fails if there is no such service
  c.show(json, rows);
}

} // namespace

void add_service_commands(command_table& table) {
  constexpr auto subject = "Services";
  const argument service{"SERVICE", "A name such as shop, or group@@shop."};
  table.push_back({.subject = subject,
                   .name = "services",
                   .help = "Lists the services of a namespace.",
                   .arguments = {{"TEXT", "Only services whose name contains this.", true}},
                   .options = {{"--unhealthy", "", "Only services with unhealthy instances."}},
                   .run = list_services});
  table.push_back({.subject = subject,
                   .name = "instances",
                   .help = "Lists the instances of a service with their states.",
                   .arguments = {service},
                   .run = list_instances});
  table.push_back({.subject = subject,
                   .name = "subscribers",
                   .help = "Lists the clients that are notified when a service changes. Shows "
                           "whether each has the current list.",
                   .arguments = {service},
                   .run = list_subscribers});
}

} // namespace nacre::cli
