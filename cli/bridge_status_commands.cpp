// The commands that show how far a move from Nacos has come.
#include <sstream>

#include "cli/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

constexpr std::size_t notes_shown = 10;

/// Whether Nacos can be stopped.
std::string stop_verdict_of(call& c, const std::string& name, const bridge_sum& x) {
  std::string not_yet = "Nacos can't be stopped yet";
  if (!x.obstacle().empty())
    return not_yet;
  json_answer document(c.node().get(std::string(bridges_path) + "/clients", {{"name", name}}));
  if (auto count = std::ssize(document.root()["clients"].elements()); count > 0)
    return not_yet + ": it has " + counted(count, "client") + ", see nacre bridge clients";
  if (auto missing = document.root()["missing"].elements(); !missing.empty())
    return "Nacos may still have clients: " + printable(cell(missing.front()["server"]))
           + " doesn't list them, see nacre bridge clients";
  return x.is_finished ? "Nacos can be stopped" : "Nacos can be stopped after nacre bridge finish";
}

void show_bridges(call& c) {
  auto json = c.node().get(bridges_path, {{"node", "all"}});
  json_answer document(json);
  auto nodes = answers_of_nodes(document.root());
  std::ostringstream out;
  auto sums = sums_of(nodes);
  if (sums.empty())
    out << "no bridges: see nacre bridge check\n";
  for (auto& [name, x] : sums) {
    auto obstacle = x.obstacle();
    out << printable(name) << " (" << x.servers << "): " << stop_verdict_of(c, name, x) << '\n'
        << "  " << (obstacle.empty() ? "applications can move in either direction" : obstacle)
        << '\n'
        << "  registered in Nacos, copied to nacre: " << counted(x.from_nacos, "instance") << '\n'
        << "  registered in nacre, copied to Nacos: " << counted(x.to_nacos, "instance")
        << (x.delay_ms > 0 ? ", the last one after " + x.delay() : "") << '\n'
        << "  configurations: " << (x.configs.empty() ? "not compared yet" : x.configs) << '\n';
    if (auto age = x.age_ms())
      out << "  both sides were compared " << span_text(*age) << " ago\n";
    out << x.notes_text(notes_shown, "  ");
    for (auto& problem : x.all_problems())
      out << "  problem: " << with_visible_characters(problem) << '\n';
    if (!x.open_error.empty())
      out << "  problem: " << with_visible_characters(x.open_error) << '\n';
    else if (!x.open_warning.empty())
      out << "  warning: " << with_visible_characters(x.open_warning) << '\n';
    if (!obstacle.empty() || !x.open_error.empty())
      c.status = exit_status::unhealthy;
  }
  c.show(json, out.str());
  name_missing_nodes(nodes);
}

void list_differences(call& c) {
  auto json = c.node().get(bridges_path, {{"node", "all"}});
  json_answer document(json);
  text_table rows({"NAME", "INSTANCE", "DIFFERENCE", "NAMESPACE"});
  auto add_config = [&](const json_value& x, const std::string& what) {
    rows.add({grouped_name(x["groupName"], x["dataId"]), "", what, cell(x["namespaceId"])});
  };
  auto nodes = answers_of_nodes(document.root());
  for (auto& node : nodes)
    for (auto& x : node.answer["bridges"].elements()) {
      if (cell(x["name"]) != bridge_name(c))
        continue;
      auto before = rows.size();
      for (auto& one : x["services"]["comparison"]["differences"].elements())
        rows.add({cell(one["service"]), cell(one["instance"]), cell(one["what"]),
                  cell(one["namespaceId"])});
      for (auto& one : x["configurations"]["conflicts"].elements())
        add_config(one, "changed on both sides: see nacre bridge resolve");
      for (auto& one : x["configurations"]["refused"].elements())
        add_config(one, "not copied to nacre: " + cell(one["why"]));
      for (auto& one : x["configurations"]["failed"].elements())
        add_config(one, "can't be exchanged: " + cell(one["why"]));
      for (auto& one : x["configurations"]["different"].elements())
        add_config(one, cell(one["why"]));
      if (rows.size() > before)
        c.status = exit_status::unhealthy;
      for (auto& one : x["services"]["comparison"]["keptSettings"].elements())
        rows.add({cell(one["service"]), "", "stays as it is in nacre: " + cell(one["what"]), ""});
    }
  auto sum = sums_of(nodes)[bridge_name(c)];
  for (auto& x : sum.notes)
    rows.add({x.service, x.instance, x.what, x.namespace_id});
  if (sum.more_overrides > 0)
    rows.add({"", "", counted(sum.more_overrides, "more override") + ": see nacre overrides", ""});
  c.show(json, rows);
  name_missing_nodes(nodes);
}

void list_nacos_clients(call& c) {
  auto json = c.node().get(std::string(bridges_path) + "/clients", {{"name", bridge_name(c)}});
  json_answer document(json);
  text_table rows({"ADDRESS", "APPLICATION", "VERSION", "USES", "SERVER"});
  for (auto& x : document.root()["clients"].elements())
    rows.add(
      {cell(x["ip"]), cell(x["app"]), cell(x["version"]), cell(x["uses"]), cell(x["server"])});
  c.show(json, rows);
  for (auto& x : document.root()["missing"].elements())
    c.out << printable(cell(x["server"])) << " is missing: " << printable(cell(x["why"])) << '\n';
}

} // namespace

void add_bridge_status_commands(command_table& table) {
  add_bridge_command(table, "status",
                     "Shows whether applications can move, and whether Nacos can be stopped.", {},
                     {}, show_bridges);
  add_bridge_command(table, "diff", "Lists what differs between the two sides.",
                     {bridge_argument()}, {}, list_differences);
  add_bridge_command(table, "clients", "Lists the applications that still use Nacos.",
                     {bridge_argument()}, {}, list_nacos_clients);
}

} // namespace nacre::cli
