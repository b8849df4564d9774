// The commands that end a move from Nacos.
#include <algorithm>
#include <chrono>
#include <iostream>
#include <set>

#include "cli/bridge/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

using namespace std::chrono_literals;

/// Lets the bridge read both sides once more, and waits until it has copied what it has found.
/// @returns the last state, and whether the comparison has ended
std::pair<bridge_reports, bool> compare_again(call& c) {
  // Longer than the bridge waits before it removes something.
  constexpr auto timeout = 150s;
  constexpr auto timeout_with_problem = 20s;
  pause(2s); // the lists of Nacos show a change only some time after its confirmation
  auto start = std::chrono::steady_clock::now();
  post_to_each_node(c, "/comparison");
  bool is_compared = false;
  auto has_ended = [&](const bridge_reports& reports, auto asked) {
    const auto& x = reports.joined;
    auto is_fresh = [&](const json_value& age) {
      return age.number() && asked - std::chrono::milliseconds(age.integer()) >= start;
    };
    bool has_instances = std::ranges::any_of(reports.parts, [&](auto& part) {
      return is_fresh(part["services"]["comparison"]["ageMs"]) && x["unconfirmed"].integer() == 0;
    });
    bool lacks_services = reports.has("services-problem");
    is_compared = is_fresh(x["configurationsAgeMs"])
                  && (lacks_services || (has_instances && x["waiting"].integer() == 0));
    // Some problems keep the comparison from ending. It then is an obstacle of its own.
    return is_compared || reports.has("paused")
           || (reports.has_problem() && asked > start + timeout_with_problem);
  };
  auto last = await_state(c, bridge_name(c), "comparing both sides", timeout, has_ended).first;
  return {last, is_compared};
}

const std::string ai_not_compared = "ai-not-compared";

bool waives(const call& c, const std::string& code) {
  return c.has("--yes") || std::ranges::contains(split(c["--waive"], ','), code);
}

bool has_obstacle(const std::string& json, const std::string& code) {
  json_answer answer(json);
  return std::ranges::any_of(answer.root()["obstacles"].elements(),
                             [&](auto& x) { return x["code"].text() == code; });
}

/// Asks for the password of Nacos' administrator if the node needs it.
/// @param login gets the parameters that were sent
std::string all_obstacles(call& c, fields& login) {
  if (!c.has("--timeout"))
    c.node().raise_timeout(1h); // the node reads each version of each skill
  bool skips_ai = waives(c, ai_not_compared);
  auto path = std::string(bridges_path) + "/obstacles";
  login = {{"name", bridge_name(c)}};
  if (skips_ai || !c.has("--user")) {
    auto json =
      c.node().send("POST", path, {login.front(), {"waive", skips_ai ? ai_not_compared : ""}});
    if (skips_ai || !has_obstacle(json, ai_not_compared))
      return json;
  }
  login = nacos_administrator(c);
  return c.node().send("POST", path, login);
}

/// Warns of the obstacles that the user waives, and fails with all others.
/// @returns the parameters that the take-over needs
fields require_no_obstacles(call& c, bool is_compared) {
  std::string texts;
  std::set<std::string> codes;
  auto add = [&](const std::string& code, const std::string& text) {
    if (waives(c, code)) {
      c.out << "warning: " << text << '\n';
    } else {
      texts += "\n  " + text;
      codes.insert(code);
    }
  };
  fields login;
  auto json = all_obstacles(c, login);
  json_answer found(json);
  for (auto& x : found.root()["obstacles"].elements())
    add(x["code"].text(), obstacle_text(x));
  c.out << lines_of_texts(found.root()["notes"], "");
  if (!is_compared && !has_obstacle(json, "not-compared"))
    add("not-compared", "not-compared: the comparison has not ended, see nacre bridge status");
  if (codes.empty())
    return login;
  std::cerr << "nacre: the move has obstacles:" << texts << std::endl;
  throw failure("not finished. To finish anyway, use --waive " + printable(join_list(codes, ","))
                  + ", or --yes for all",
                exit_status::unhealthy);
}

std::string take_over(call& c, const std::string& leader, fields parameters) {
  parameters.insert(
    parameters.end(),
    {{"complete", c.has("--yes") ? "false" : "true"}, {"waive", c["--waive"]}, {"node", leader}});
  try {
    return c.node().send("POST", std::string(bridges_path) + "/instances", parameters);
  } catch (const state_conflict& x) { // a new obstacle
    throw failure(std::string("not finished: ") + x.what(), exit_status::unhealthy);
  }
}

void finish_move(call& c) {
  verdict_of(c, bridge_name(c)); // fails at once without a bridge, or a verdict
  auto [x, is_compared] = compare_again(c);
  json_answer taken(take_over(c, x.joined["leader"].text(), require_no_obstacles(c, is_compared)));
  if (taken.root()["failed"].integer() > 0)
    throw failure("not finished: " + cell(taken.root()["problem"]), exit_status::unhealthy);
  c.out << "nacre has taken over "
        << counted(taken.root()["registered"].integer(), "persistent instance") << ".\n";
  for (auto& one : taken.root()["leftBehind"].elements())
    c.out << "stays behind: " << with_visible_characters(cell(one)) << '\n';
  c.out << notes_text(x, SIZE_MAX, "");
  c.out << "Nacos can be stopped. The way back stays open until nacre bridge remove "
        << bridge_name(c) << ".\n";
}

void remove_bridge(call& c) {
  auto name = bridge_name(c);
  json_answer verdict(verdict_of(c, name));
  auto x = verdict.root();
  auto missing = x["missingNodes"].elements();
  if (auto count = x["onlyInNacos"].integer(); (count > 0 || !missing.empty()) && !c.has("--yes")) {
    auto copies = missing.empty() ? "nacre has copies of " + counted(count, "instance")
                                  : printable(cell(missing.front()["node"]))
                                      + " doesn't answer, so nacre may have copies of instances";
    auto effect =
      std::string(x["finished"].boolean() == true ? "" : "nacre bridge finish has not run. ")
      + copies + " that only Nacos has. They would disappear from nacre";
    confirm(effect + ".\nContinue?", effect + "; use --yes if you want this");
  }
  c.node().send("DELETE", bridges_path, {{"name", name}});
  c.out << "removed the bridge " << name
        << " and its copies of instances. Configurations, and what was taken over, stay\n";
  if (!x["openError"].text().empty())
    c.out << "warning: Nacos needed a login, but anybody can read the configurations that stay in "
             "nacre. Enable authentication\n";
  if (!x["username"].text().empty())
    c.out << "If nacre also has the bridge's user " << printable(x["username"].text())
          << ", and no application needs it, remove it with nacre users remove\n";
}

} // namespace

void add_bridge_finish_commands(command_table& table) {
  const option yes{"--yes", "", "Don't ask."};
  add_bridge_command(
    table, "finish", "Takes over what is left in Nacos, so that it can be stopped.",
    {bridge_argument()},
    {{"--waive", "CODES", "Finish in spite of these obstacles, separated by commas."},
     administrator_option(),
     {"--yes", "", "Finish in spite of all obstacles."}},
    finish_move);
  add_bridge_command(table, "remove",
                     "Removes a bridge, with its copies of instances on both sides.",
                     {bridge_argument()}, {yes}, remove_bridge);
}

} // namespace nacre::cli
