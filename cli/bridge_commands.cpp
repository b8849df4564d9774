// The commands that move a site from Nacos to nacre, and back.
#include <chrono>
#include <iostream>
#include <sstream>

#include "cli/all_nodes.hpp"
#include "cli/bridge_sum.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/progress.hpp"
#include "cli/read_password.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

constexpr auto bridges_path = "/nacre/admin/bridges";
constexpr auto usual_name = "nacos";

std::string bridge_name(const call& c) {
  return c.has("BRIDGE") ? c["BRIDGE"] : c.has("--name") ? c["--name"] : usual_name;
}

/// The settings on the command line. Asks for the password of the user.
fields link_fields(const call& c) {
  fields all = {{"name", bridge_name(c)},
                {"servers", c["SERVERS"]},
                {"caFile", c["--ca-file"]},
                {"certificateFile", c["--cert-file"]},
                {"keyFile", c["--key-file"]}};
  if (c.has("--user")) {
    all.emplace_back("username", c["--user"]);
    all.emplace_back("password", read_password("password of " + c["--user"] + " in Nacos: "));
  }
  return all;
}

void check_bridge(call& c) {
  auto json = c.node().send("POST", std::string(bridges_path) + "/check", link_fields(c));
  json_document document(json);
  auto x = document.root();
  std::ostringstream out;
  // After a problem, the numbers are incomplete.
  if (x["reachable"].boolean().value_or(false)
      && (x["problems"].size() == 0 || integer(x["services"]) > 0)) {
    out << "Nacos " << printable(cell(x["version"])) << ", members " << text_list(x["members"])
        << "\nwill be copied: " << counted(integer(x["services"]), "service") << ", "
        << counted(integer(x["instances"]), "instance") << ", "
        << counted(std::ssize(x["namespaces"].elements()), "namespace") << ", "
        << counted(integer(x["configurations"]), "configuration") << '\n';
    if (auto both = integer(x["configurationsOnBothSides"]); both > 0)
      out << both << " of them exist in nacre too. Where the contents differ, you decide later.\n";
  }
  for (auto& problem : x["problems"].elements())
    out << "problem: " << with_visible_characters(cell(problem)) << '\n';
  for (auto& note : x["notes"].elements())
    out << "note: " << with_visible_characters(cell(note)) << '\n';
  out << "nothing was changed\n";
  if (x["problems"].size() > 0)
    c.status = exit_status::unhealthy;
  c.show(json, out.str());
}

std::vector<node_answer> ask_all_nodes(call& c, const json_value& root) {
  return answers_of_nodes(root, c.node().name());
}

/// Reads the state of a bridge until it is the wanted one, or the time is over.
/// @param is_wanted gets the state, and the time before its request
/// @returns the last state, and whether it is the wanted one
std::pair<bridge_sum, bool> await_state(call& c, const std::string& name, const std::string& what,
                                        milliseconds timeout, auto is_wanted) {
  auto start = std::chrono::steady_clock::now();
  for (progress shown(what);; shown.wait(300ms)) {
    auto asked = std::chrono::steady_clock::now();
    json_document document(c.node().get(bridges_path, {{"node", "all"}}));
    auto x = sums_of(ask_all_nodes(c, document.root()))[name];
    if (bool is_reached = is_wanted(x, asked); is_reached || asked > start + timeout)
      return {x, is_reached};
  }
}

void add_bridge(call& c) {
  auto json = c.node().send("POST", bridges_path, link_fields(c));
  auto has_met_nacos = [](const bridge_sum& x, auto) {
    return !x.problems.empty() || x.configs_age_ms;
  };
  auto [x, _] = await_state(c, bridge_name(c), "connecting to Nacos", 5s, has_met_nacos);
  if (!x.problems.empty())
    std::cerr << "warning: " << with_visible_characters(x.problems.front()) << std::endl;
  c.show(json, "the bridge " + bridge_name(c) + " is running. See: nacre bridge status\n");
}

// --- status ---

/// Whether Nacos can be stopped.
std::string stop_verdict_of(call& c, const std::string& name, const bridge_sum& x) {
  std::string not_yet = "Nacos can't be stopped yet";
  if (!x.obstacle().empty())
    return not_yet;
  json_document document(c.node().get(std::string(bridges_path) + "/clients", {{"name", name}}));
  if (auto count = std::ssize(document.root()["clients"].elements()); count > 0)
    return not_yet + ": it has " + counted(count, "client") + ", see nacre bridge clients";
  if (auto missing = document.root()["missing"].elements(); !missing.empty())
    return "Nacos may still have clients: " + printable(cell(missing.front()["server"]))
           + " doesn't list them";
  return "Nacos can be stopped after nacre bridge finish";
}

void show_bridges(call& c) {
  auto json = c.node().get(bridges_path, {{"node", "all"}});
  json_document document(json);
  auto nodes = ask_all_nodes(c, document.root());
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
    for (auto& problem : x.problems)
      out << "  problem: " << with_visible_characters(problem) << '\n';
    if (!obstacle.empty())
      c.status = exit_status::unhealthy;
  }
  print_missing(out, nodes);
  c.show(json, out.str());
}

void list_differences(call& c) {
  auto json = c.node().get(bridges_path, {{"node", "all"}});
  json_document document(json);
  text_table rows({"NAME", "INSTANCE", "DIFFERENCE", "NAMESPACE"});
  auto add_config = [&](const json_value& x, const std::string& what) {
    rows.add({grouped_name(x["groupName"], x["dataId"]), "", what, cell(x["namespaceId"])});
  };
  for (auto& node : ask_all_nodes(c, document.root()))
    for (auto& x : node.answer["bridges"].elements()) {
      if (cell(x["name"]) != bridge_name(c))
        continue;
      for (auto& one : x["services"]["comparison"]["differences"].elements())
        rows.add({cell(one["service"]), cell(one["instance"]), cell(one["what"]),
                  cell(one["namespaceId"])});
      for (auto& one : x["configurations"]["conflicts"].elements())
        add_config(one, "changed on both sides: see nacre bridge resolve");
      for (auto& one : x["configurations"]["refused"].elements())
        add_config(one, "not copied to nacre: " + cell(one["why"]));
      for (auto& one : x["configurations"]["failed"].elements())
        add_config(one, "can't be exchanged: " + cell(one["why"]));
      if (rows.size() > 0)
        c.status = exit_status::unhealthy;
      for (auto& one : x["services"]["comparison"]["keptSettings"].elements())
        rows.add({cell(one["service"]), "", "stays as it is in nacre: " + cell(one["what"]), ""});
    }
  c.show(json, rows);
}

void list_nacos_clients(call& c) {
  auto json = c.node().get(std::string(bridges_path) + "/clients", {{"name", bridge_name(c)}});
  json_document document(json);
  text_table rows({"ADDRESS", "APPLICATION", "VERSION", "USES", "SERVER"});
  for (auto& x : document.root()["clients"].elements())
    rows.add(
      {cell(x["ip"]), cell(x["app"]), cell(x["version"]), cell(x["uses"]), cell(x["server"])});
  c.show(json, rows);
  for (auto& x : document.root()["missing"].elements())
    c.out << printable(cell(x["server"])) << " is missing: " << printable(cell(x["why"])) << '\n';
}

// --- decisions ---

/// Empty if nacre doesn't have the configuration.
std::string md5_in_nacre(call& c, const call::group_and_name& key) {
  try {
    json_document document(c.node().get(
      "/v3/admin/cs/config",
      {{"namespaceId", c.namespace_id()}, {"groupName", key.group}, {"dataId", key.name}}));
    return std::string(document.root()["data"]["md5"].string().value_or(""));
  } catch (const failure& x) {
    if (x.status() != exit_status::not_found)
      throw;
    return {};
  }
}

/// Another operator may have decided otherwise at the same time.
/// @param kept the md5 of the version that should stay
void confirm_decision(call& c, const std::string& bridge, const std::string& kept) {
  auto key = c.grouped("CONFIGURATION");
  auto name = c.namespace_id() + "@@" + key.group + "@@" + key.name;
  auto is_carried_out = [&](auto& x, auto) {
    return !x.conflicts.contains(name) && x.waiting == 0;
  };
  if (!await_state(c, bridge, "copying", 30s, is_carried_out).second) {
    c.out << "decided, but not copied yet. See: nacre bridge status\n";
    return;
  }
  if (md5_in_nacre(c, key) != kept)
    throw failure(in_quotes(c["CONFIGURATION"])
                  + " was decided or changed by somebody else at the same time: check its content");
  c.out << "the version of " << (c["--keep"] == "nacre" ? "nacre" : "Nacos") << " stays\n";
}

/// The conflict about a configuration, from the node that has found it.
void resolve_conflict(call& c) {
  auto key = c.grouped("CONFIGURATION");
  auto keep = c["--keep"];
  if (keep.empty())
    throw failure("say which version stays: --keep nacre or --keep nacos",
                  exit_status::wrong_usage);
  auto json = c.node().get(bridges_path, {{"node", "all"}});
  json_document document(json);
  for (auto& node : ask_all_nodes(c, document.root()))
    for (auto& x : node.answer["bridges"].elements())
      for (auto& one : x["configurations"]["conflicts"].elements()) {
        if (cell(one["dataId"]) != key.name || cell(one["groupName"]) != key.group
            || cell(one["namespaceId"]) != c.namespace_id())
          continue;
        auto outdated = cell(one[keep == "nacre" ? "nacos" : "nacre"]);
        c.node().send("POST", std::string(bridges_path) + "/configurations",
                      {{"name", cell(x["name"])},
                       {"namespaceId", c.namespace_id()},
                       {"groupName", key.group},
                       {"dataId", key.name},
                       {"outdated", outdated}});
        return confirm_decision(c, cell(x["name"]), cell(one[keep]));
      }
  throw failure("there is no conflict about " + in_quotes(c["CONFIGURATION"]),
                exit_status::not_found);
}

/// A request can only change one node.
void post_to_each_node(call& c, const std::string& action) {
  json_document document(c.node().get(bridges_path, {{"node", "all"}}));
  for (auto& x : ask_all_nodes(c, document.root()))
    if (x.problem.empty())
      c.node().send("POST", bridges_path + action, {{"name", bridge_name(c)}, {"node", x.node}});
}

void accept_removals(call& c) {
  post_to_each_node(c, "/removals");
  c.out << "copies that Nacos no longer lists are removed\n";
}

void pause_bridge(call& c) {
  c.node().send("PUT", bridges_path, {{"name", bridge_name(c)}, {"paused", "true"}});
  c.out << "paused: all copies stay as they are\n";
}

void resume_bridge(call& c) {
  c.node().send("PUT", bridges_path, {{"name", bridge_name(c)}, {"paused", "false"}});
  c.out << "resumed\n";
}

void copy_nacos_users(call& c) {
  auto user = c.has("--user") ? c["--user"] : std::string("nacos");
  auto json = c.node().send("POST", std::string(bridges_path) + "/users",
                            {{"name", bridge_name(c)},
                             {"username", user},
                             {"password", read_password("password of " + user + " in Nacos: ")}});
  json_document document(json);
  auto x = document.root();
  std::ostringstream out;
  out << "copied " << counted(integer(x["users"]), "user") << " with their passwords, "
      << counted(integer(x["changes"]), "change") << " in total\n";
  for (auto& one : x["regularExpressions"].elements())
    out << "warning: nacre only knows * as a wildcard, so replace this permission: "
        << with_visible_characters(cell(one)) << '\n';
  if (integer(x["failed"]) > 0) {
    out << integer(x["failed"])
        << " failed, the last one because: " << printable(cell(x["problem"])) << '\n';
    c.status = exit_status::unhealthy;
  }
  c.show(json, out.str());
}

// --- the end ---

/// Why Nacos may still have clients. Empty if it has none.
std::string clients_left(call& c) {
  json_document document(
    c.node().get(std::string(bridges_path) + "/clients", {{"name", bridge_name(c)}}));
  if (auto missing = document.root()["missing"].elements(); !missing.empty())
    return printable(cell(missing.front()["server"])) + " doesn't say who still uses it";
  auto count = std::ssize(document.root()["clients"].elements());
  return count > 0 ? counted(count, "client") + " of Nacos left, see nacre bridge clients" : "";
}

/// Lets the bridge read both sides once more, and waits until it has copied what it has found.
bridge_sum compare_again(call& c) {
  // Longer than the bridge waits before it removes something.
  constexpr auto timeout = 150s;
  auto start = std::chrono::steady_clock::now();
  post_to_each_node(c, "/comparison");
  auto has_ended = [&](const bridge_sum& x, auto asked) {
    bool is_fresh = x.age_ms() && asked - milliseconds(*x.age_ms()) >= start;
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
  refuse_or_warn(clients_left(c));
  auto x = compare_again(c);
  for (auto& problem : x.problems)
    refuse_or_warn(with_visible_characters(problem));
  if (x.is_paused || x.problems.empty())
    refuse_or_warn(x.is_paused ? "the bridge is paused" : x.obstacle());
  json_document taken(c.node().send("POST", std::string(bridges_path) + "/instances",
                                    {{"name", bridge_name(c)},
                                     {"complete", c.has("--yes") ? "false" : "true"},
                                     {"node", x.leader}}));
  if (integer(taken.root()["failed"]) > 0)
    throw failure("not finished: " + cell(taken.root()["problem"]), exit_status::unhealthy);
  c.out << "nacre has taken over "
        << counted(integer(taken.root()["registered"]), "persistent instance") << ".\n";
  for (auto& one : taken.root()["leftBehind"].elements())
    c.out << "stays behind: " << with_visible_characters(cell(one)) << '\n';
  c.out << "Nacos can be stopped. The way back stays open until nacre bridge remove "
        << bridge_name(c) << ".\n";
}

void remove_bridge(call& c) {
  auto name = bridge_name(c);
  auto json = c.node().get(bridges_path, {{"node", "all"}});
  json_document document(json);
  auto sums = sums_of(ask_all_nodes(c, document.root()));
  if (auto x = sums.find(name); x != sums.end() && x->second.from_nacos > 0 && !c.has("--yes")) {
    auto effect =
      "nacre has copies of " + counted(x->second.from_nacos, "instance")
      + " of Nacos. Unless they were taken over or have moved, they would disappear from nacre";
    confirm(effect + ".\nContinue?", effect + "; use --yes if you want this");
  }
  c.node().send("DELETE", bridges_path, {{"name", name}});
  c.out << "removed the bridge " << name << " and all copies\n";
}

} // namespace

void add_bridge_commands(command_table& table) {
  constexpr auto subject = "Moving from Nacos";
  const argument servers{"SERVERS",
                         "All Nacos nodes, such as http://10.0.0.1:8848,http://10.0.0.2:8848. With "
                         "https, gRPC is encrypted too."};
  const argument bridge{"BRIDGE", "Its name. Default: nacos", true};
  const option user{"--user", "NAME", "A user of Nacos. The command asks for the password."};
  const option yes{"--yes", "", "Don't ask."};
  const std::vector<option> settings = {
    user,
    {"--name", "NAME", "The name of the bridge. Without it, nacos."},
    {"--ca-file", "FILE",
     "PEM file on each nacre node: the authority that Nacos' certificates come from."},
    {"--cert-file", "FILE", "PEM file on each nacre node, if Nacos demands a certificate."},
    {"--key-file", "FILE", "The key of --cert-file."},
  };
  auto add = [&](std::string name, std::string help, std::vector<argument> arguments,
                 std::vector<option> options, void (*run)(call&)) {
    table.push_back({.subject = subject,
                     .name = "bridge " + std::move(name),
                     .help = std::move(help),
                     .arguments = std::move(arguments),
                     .options = std::move(options),
                     .run = run});
  };
  add("check",
      "Says what a bridge to a Nacos cluster would copy, and what is missing. Changes nothing.",
      {servers}, settings, check_bridge);
  add("add",
      "Copies services and configurations between nacre and a Nacos cluster, in both directions.",
      {servers}, settings, add_bridge);
  add("status", "Says whether Nacos can be stopped, and applications can move.", {}, {},
      show_bridges);
  add("diff", "Lists what differs between the two sides.", {bridge}, {}, list_differences);
  add("clients", "Lists the applications that still use Nacos.", {bridge}, {}, list_nacos_clients);
  add("users",
      "Copies the users of Nacos with their passwords, roles and permissions. Can be repeated.",
      {bridge}, {{"--user", "NAME", "The administrator of Nacos. Without it, nacos."}},
      copy_nacos_users);
  add("resolve", "Decides about a configuration that was changed on both sides.",
      {{"CONFIGURATION", "Its data id, or group@@id."}},
      {{"--keep", "SIDE", "Whose version stays.", {"nacre", "nacos"}}}, resolve_conflict);
  add("accept", "Confirms that many instances were removed in Nacos, so that their copies go now.",
      {bridge}, {}, accept_removals);
  add("pause", "Stops copying. Everything stays as it is.", {bridge}, {}, pause_bridge);
  add("resume", "Continues to copy.", {bridge}, {}, resume_bridge);
  add("finish", "Takes over what is left in Nacos, so that it can be stopped.", {bridge}, {yes},
      finish_move);
  add("remove", "Removes a bridge, with all copies on both sides.", {bridge}, {yes}, remove_bridge);
}

} // namespace nacre::cli
