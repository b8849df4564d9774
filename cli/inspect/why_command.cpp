// nacre why: where an instance is, its present state, and what happened to it.
#include <algorithm>
#include <sstream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/naming/service_name.hpp"
#include "cli/sites/site_texts.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/network_list.hpp"
#include "config/visible_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

/// Whether the user means an instance: `ip`, `ip:port`, `[ip]:port` or `host:port`.
bool is_instance(const std::string& text) {
  if (text.starts_with('[') || parse_ip_address(text))
    return true;
  auto colon = text.rfind(':');
  return colon != text.npos && text.find(':') == colon && parse_int32(text.substr(colon + 1));
}

std::string values_of(const json_value& x) {
  if (!x.is_object())
    return "nothing";
  std::string text = x["enabled"].boolean().value_or(true) ? "" : "offline, ";
  if (auto healthy = x["healthy"].boolean())
    text += *healthy ? "healthy, " : "unhealthy, ";
  return text + "weight " + cell(x["weight"]);
}

std::string override_of(const json_value& x) {
  if (!x.is_object())
    return "-";
  auto until = x["until"].integer();
  return values_of(x) + (until == 0 ? "" : ", until " + time_text(until));
}

std::string addresses_of(const json_value& x) { return join_list(x.elements(), ",", cell); }

text_table instances_table(const json_value& answer) {
  auto services = answer["services"].elements();
  bool has_sites = std::ranges::any_of(services, [](auto& x) { return x["sites"].is_object(); });
  auto with_site = [&](std::string site, text_table::cells row) {
    if (has_sites)
      row.insert(row.begin() + 1, std::move(site));
    return row;
  };
  text_table rows(
    with_site("SITE", {"INSTANCE", "SERVICE", "REPORTED", "OVERRIDE", "CONSUMERS GET", "WHY"}));
  for (auto& x : answer["instances"].elements())
    rows.add(
      with_site("here", {cell(x["instance"]), service_name(x), values_of(x["reported"]),
                         override_of(x["override"]), values_of(x["consumers"]), cell(x["why"])}));
  for (auto& service : services)
    for (auto& site : service["sites"]["others"].elements())
      for (auto& x : site["instances"].elements()) {
        bool is_used = x["used"].boolean() == true;
        auto values = "healthy, weight " + cell(x["weight"]);
        rows.add(with_site(cell(site["name"]),
                           {cell(x["ip"]) + ':' + cell(x["port"]) + ':' + cell(x["clusterName"]),
                            service_name(service), values, "-", is_used ? values : "nothing",
                            is_used ? "callers use this site" : "not used"}));
      }
  return rows;
}

void print_sites(std::ostream& out, const json_value& answer) {
  for (auto& x : answer["services"].elements()) {
    if (!x["sites"].is_object())
      continue;
    if (answer["services"].size() > 1)
      out << printable(service_name(x)) << ":\n";
    explain_sites(out, x["sites"]);
    out << '\n';
  }
  for (auto& x : answer["unloadedSites"].elements())
    out << "The site " << printable(cell(x)) << " has not been loaded, see nacre sites.\n\n";
}

/// A subscription has no instance that would identify its client.
std::string author_of_event(const json_value& x) {
  return cell(x[cell(x["what"]).ends_with("subscribed") ? "client" : "by"]);
}

text_table history_table(const json_value& answer) {
  text_table rows({"TIME", "SERVICE", "WHAT", "INSTANCE", "WHY", "BY"});
  for (auto& x : answer["history"].elements())
    rows.add({time_text(x["at"].integer()), service_name(x), cell(x["what"]),
              addresses_of(x["instances"]), cell(x["why"]), author_of_event(x)});
  return rows;
}

/// The names of the services in DNS or xDS, and why services and instances are missing there.
/// @param field `dns` or `xds`
void print_discovery(std::ostream& out, const json_value& answer, std::string_view field,
                     std::string_view title) {
  std::string lines;
  for (auto& x : answer["services"].elements()) {
    auto state = x[field];
    if (!state.is_object())
      continue;
    auto text = state["name"].string() ? " is " + cell(state["name"])
                                       : " is missing: " + cell(state["problem"]);
    if (state["takenBy"])
      text += ": " + cell(state["takenBy"]);
    lines += "  " + with_visible_characters(service_name(x) + text) + '\n';
    for (auto& name : state["ambiguousNames"].elements())
      lines += "    " + with_visible_characters(cell(name)) + '\n';
    if (auto host = state["istio"]["name"].string())
      lines += "    In Istio, it is " + with_visible_characters(*host) + '\n';
    if (auto problem = state["istio"]["problem"].string())
      lines += "    In Istio, " + with_visible_characters(*problem) + '\n';
  }
  for (auto& x : answer["instances"].elements())
    if (auto problem = x[field]["problem"].scalar_text())
      lines += "  " + printable(cell(x["instance"])) + " of " + printable(service_name(x))
               + " is missing: " + printable(*problem) + '\n';
  if (!lines.empty())
    out << "\nIn " << title << ":\n" << lines;
}

void explain(call& c) {
  fields parameters;
  if (is_instance(c["TARGET"])) {
    parameters = {{"instance", c["TARGET"]}};
    if (c.has("--namespace"))
      parameters.emplace_back("namespaceId", c.namespace_id());
  } else {
    parameters = c.admin_service("TARGET");
  }
  auto json = c.node().get("/nacre/admin/why", parameters);
  json_answer answer(json);
  auto x = answer.root();
  auto rows = instances_table(x);
  if (c["--output"] == "name")
    return c.show(json, rows);
  std::ostringstream text;
  print_sites(text, x);
  if (rows.size() == 0)
    text << "There is no such instance at present.\n";
  else
    rows.print(text);
  if (auto hint = x["hint"].string())
    text << with_visible_characters(*hint) << '\n';
  print_discovery(text, x, "dns", "DNS");
  print_discovery(text, x, "xds", "xDS");
  text << "\nWhat happened:\n";
  history_table(x).print(text);
  for (auto& missing : x["missingNodes"].elements())
    text << "\nThe history of " << printable(cell(missing["node"]))
         << " is missing: " << printable(cell(missing["why"])) << '\n';
  c.show(json, text.str());
}

} // namespace

void add_why_command(command_table& table) {
  table.push_back({.subject = "Services",
                   .name = "why",
                   .help = "Explains the state of a service or an instance: the registered values, "
                           "overrides, what consumers get, and the events on all nodes.",
                   .arguments = {{"TARGET", "A service such as shop or group@@shop, or an "
                                            "instance as IP or IP:PORT."}},
                   .run = explain});
}

} // namespace nacre::cli
