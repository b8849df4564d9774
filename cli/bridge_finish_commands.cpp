// The commands that end a move from Nacos.
#include <algorithm>
#include <chrono>

#include "cli/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

using namespace std::chrono_literals;

/// Why Nacos may still have clients. Empty if it has none.
/// @param is_compared whether the copies are current. If not, only connections are a reason to
///   refuse, because a client that has just left may still have a copy
std::string clients_left(call& c, bool is_compared) {
  json_answer document(
    c.node().get(std::string(bridges_path) + "/clients", {{"name", bridge_name(c)}}));
  if (auto missing = document.root()["missing"].elements(); !missing.empty())
    return printable(cell(missing.front()["server"]))
           + " doesn't say who still uses it: " + printable(cell(missing.front()["why"]));
  auto all = document.root()["clients"].elements();
  auto is_connection = [](const json_value& x) { return x["server"].string() != ""; };
  if (is_compared ? all.empty() : std::none_of(all.begin(), all.end(), is_connection))
    return {};
  return counted(std::ssize(all), "client") + " of Nacos left, see nacre bridge clients";
}

/// Lets the bridge read both sides once more, and waits until it has copied what it has found.
bridge_sum compare_again(call& c) {
  // Longer than the bridge waits before it removes something.
  constexpr auto timeout = 150s;
  pause(2s); // the lists of Nacos show a change only some time after its confirmation
  auto start = std::chrono::steady_clock::now();
  post_to_each_node(c, "/comparison");
  auto has_ended = [&](const bridge_sum& x, auto asked) {
    bool is_fresh = x.age_ms() && asked - std::chrono::milliseconds(*x.age_ms()) >= start;
    return x.is_paused || !x.problems.empty() || (is_fresh && x.waiting == 0 && x.unconfirmed == 0);
  };

  auto [x, is_complete] =
    await_state(c, bridge_name(c), "comparing both sides", timeout, has_ended);
  if (!is_complete)
    x.problems.emplace_back("the comparison has not ended, see nacre bridge status");
  return x;
}

void finish_move(call& c) {
  auto refuse_or_warn = [&](const std::string& why) {
    if (!why.empty() && !c.has("--yes"))
      throw failure("not finished: " + why + ". To finish anyway, use --yes",
                    exit_status::unhealthy);
    if (!why.empty())
      c.out << "warning: " << why << '\n';
  };
  // Nothing reports this once the bridge is removed.
  refuse_or_warn(with_visible_characters(state_of_bridge(c, bridge_name(c)).open_error));
  if (!c.has("--yes")) // a comparison can take minutes
    refuse_or_warn(clients_left(c, false));
  auto x = compare_again(c);
  for (auto& problem : x.all_problems())
    refuse_or_warn(with_visible_characters(problem));
  if (x.is_paused || x.all_problems().empty())
    refuse_or_warn(x.is_paused ? "the bridge is paused" : x.obstacle());
  refuse_or_warn(clients_left(c, true));
  json_answer taken(c.node().send("POST", std::string(bridges_path) + "/instances",
                                  {{"name", bridge_name(c)},
                                   {"complete", c.has("--yes") ? "false" : "true"},
                                   {"node", x.leader}}));
  if (integer(taken.root()["failed"]) > 0)
    throw failure("not finished: " + cell(taken.root()["problem"]), exit_status::unhealthy);
  c.out << "nacre has taken over "
        << counted(integer(taken.root()["registered"]), "persistent instance") << ".\n";
  for (auto& one : taken.root()["leftBehind"].elements())
    c.out << "stays behind: " << with_visible_characters(cell(one)) << '\n';
  c.out << x.notes_text(x.notes.size(), "");
  // 0.2.0 can't record the end while it has never reached a member.
  if (!taken.root()["finished"].boolean().value_or(false))
    c.out << "warning: removals of configurations in Nacos still follow. Update all nodes of nacre "
             "and run this command again, or remove the bridge before you clear Nacos\n";
  c.out << "Nacos can be stopped. The way back stays open until nacre bridge remove "
        << bridge_name(c) << ".\n";
}

void remove_bridge(call& c) {
  auto name = bridge_name(c);
  auto x = state_of_bridge(c, name);
  if ((x.from_nacos > 0 || !x.missing_nodes.empty()) && !c.has("--yes")) {
    auto copies = x.missing_nodes.empty()
                    ? "nacre has copies of " + counted(x.from_nacos, "instance")
                    : printable(x.missing_nodes.front())
                        + " doesn't answer, so nacre may have copies of instances";
    auto effect =
      std::string(x.is_finished ? "" : "nacre bridge finish has not run. ") + copies
      + " of Nacos. Unless they were taken over or have moved, they would disappear from nacre";
    confirm(effect + ".\nContinue?", effect + "; use --yes if you want this");
  }
  c.node().send("DELETE", bridges_path, {{"name", name}});
  c.out << "removed the bridge " << name << " and all copies\n";
  if (!x.open_error.empty())
    c.out << "warning: Nacos needed a login, but anybody can read the configurations that stay in "
             "nacre. Enable authentication\n";
  if (!x.username.empty())
    c.out << "If nacre also has the bridge's user " << printable(x.username)
          << ", and no application needs it, remove it with nacre users remove\n";
}

} // namespace

void add_bridge_finish_commands(command_table& table) {
  const option yes{"--yes", "", "Don't ask."};
  add_bridge_command(table, "finish",
                     "Takes over what is left in Nacos, so that it can be stopped.",
                     {bridge_argument()}, {yes}, finish_move);
  add_bridge_command(table, "remove", "Removes a bridge, with all copies on both sides.",
                     {bridge_argument()}, {yes}, remove_bridge);
}

} // namespace nacre::cli
