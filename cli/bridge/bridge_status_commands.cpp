// The commands that show how far a move from Nacos has come.
#include <sstream>

#include "cli/bridge/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

constexpr std::size_t notes_shown = 10;

std::string stop_text(const json_value& x) {
  if (x["nacosStopped"].boolean() == true)
    return "the move is finished, and Nacos doesn't answer. If it stays stopped, run nacre bridge "
           "remove "
           + printable(cell(x["name"]));
  if (x["canStop"].boolean() != true)
    return "Nacos can't be stopped yet";
  return x["finished"].boolean() == true ? "Nacos can be stopped"
                                         : "Nacos can be stopped after nacre bridge finish";
}

std::string configs_text(const json_value& x) {
  if (!x["equalConfigurations"].number())
    return "not compared yet";
  auto text =
    cell(x["equalConfigurations"]) + " equal, " + counted(x["conflicts"].integer(), "conflict");
  if (x["failedConfigurations"].integer() > 0)
    text += ", " + cell(x["failedConfigurations"]) + " that can't be exchanged";
  if (x["keptConfigurations"].integer() > 0)
    text += ", " + cell(x["keptConfigurations"]) + " that only nacre has kept";
  return text;
}

void show_bridge(call& c, std::ostream& out, const json_value& x) {
  bool can_move = x["canMove"].boolean() == true, is_over = x["nacosStopped"].boolean() == true;
  auto delay = x["delayMs"].integer();
  out << printable(cell(x["name"])) << " (" << text_list(x["servers"]) << "): " << stop_text(x)
      << '\n';
  if (!is_over)
    out << (can_move ? "  applications can move in either direction\n"
                     : "  applications can't move yet\n")
        << "  registered in Nacos, copied to nacre: "
        << counted(x["fromNacos"].integer(), "instance") << '\n'
        << "  registered in nacre, copied to Nacos: " << counted(x["toNacos"].integer(), "instance")
        << (delay > 0 ? ", the last one after " + span_text(delay) : "") << '\n'
        << "  configurations: " << configs_text(x) << '\n';
  if (x["ageMs"].number() && !is_over)
    out << "  both sides were compared " << span_text(x["ageMs"].integer()) << " ago\n";
  if (x["hasAiResources"].boolean() == true && x["canStop"].boolean() == true)
    out << "  prompts, skills and AgentSpecs are only compared by nacre bridge finish\n";
  out << notes_text(bridge_reports(c, x["name"].text()), notes_shown, "  ");
  for (auto& one : x["obstacles"].elements())
    out << "  " << obstacle_text(one) << '\n';
  if (x["openError"].text().empty() && !x["openWarning"].text().empty())
    out << "  warning: " << with_visible_characters(x["openWarning"].text()) << '\n';
  if ((!can_move && !is_over) || !x["openError"].text().empty())
    c.status = exit_status::unhealthy;
}

void show_bridges(call& c) {
  auto json = c.node().get(bridges_path, {{"node", "all"}});
  json_answer document(json);
  auto bridges = joined_in(c, document.root())["bridges"].elements();
  std::ostringstream out;
  std::string verdicts;
  if (bridges.empty())
    out << "no bridges: see nacre bridge check\n";
  for (auto& x : bridges) {
    auto verdict = verdict_of(c, x["name"].text());
    show_bridge(c, out, json_answer(verdict).root());
    verdicts += (verdicts.empty() ? "" : ",") + verdict;
  }
  c.show(json.substr(0, json.rfind('}')) + R"(,"verdicts":[)" + verdicts + "]}", out.str());
  name_missing_nodes(answers_of_nodes(document.root()));
}

void list_differences(call& c) {
  bridge_reports all(c, bridge_name(c));
  text_table rows({"NAME", "INSTANCE", "DIFFERENCE", "NAMESPACE"});
  auto add_config = [&](const json_value& x, const std::string& what) {
    rows.add({grouped_name(x["groupName"], x["dataId"]), "", what, cell(x["namespaceId"])});
  };
  for (auto& x : all.parts) {
    auto before = rows.size();
    for (auto& one : x["services"]["comparison"]["differences"].elements())
      rows.add(
        {cell(one["service"]), cell(one["instance"]), cell(one["what"]), cell(one["namespaceId"])});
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
  std::int64_t more = 0;
  for (auto& [x, what] : notes_in(all, more))
    rows.add({cell(x["service"]), cell(x["instance"]), what, cell(x["namespaceId"])});
  if (more > 0)
    rows.add({"", "", counted(more, "more override") + ": see nacre overrides", ""});
  c.show(all.json, rows);
  name_missing_nodes(all.nodes);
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
