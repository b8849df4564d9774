// The commands that steer a running bridge.
#include <algorithm>
#include <chrono>

#include "cli/bridge/bridge_calls.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"

namespace nacre::cli {

namespace {

using namespace std::chrono_literals;

/// Empty if nacre doesn't have the configuration.
std::string md5_in_nacre(call& c, const call::group_and_name& key) {
  try {
    json_answer document(c.node().get(
      "/v3/admin/cs/config",
      {{"namespaceId", c.namespace_id()}, {"groupName", key.group}, {"dataId", key.name}}));
    return document.root()["data"]["md5"].text();
  } catch (const failure& x) {
    if (x.status() != exit_status::not_found)
      throw;
    return {};
  }
}

/// The conflict about the named configuration in the report of a node. Null if there is none.
json_value conflict_in(const call& c, const json_value& bridge) {
  auto key = c.grouped("CONFIGURATION");
  for (auto& x : bridge["configurations"]["conflicts"].elements())
    if (cell(x["dataId"]) == key.name && cell(x["groupName"]) == key.group
        && cell(x["namespaceId"]) == c.namespace_id())
      return x;
  return {};
}

/// Another operator may have decided otherwise at the same time.
/// @param kept the md5 of the version that should stay
void confirm_decision(call& c, const std::string& bridge, const std::string& kept) {
  auto key = c.grouped("CONFIGURATION");
  auto is_carried_out = [&](const bridge_reports& x, auto) {
    return x.joined["waiting"].integer() == 0 && std::ranges::none_of(x.parts, [&](auto& part) {
             return conflict_in(c, part).is_object();
           });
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
    throw failure("specify the version to keep: --keep nacre or --keep nacos",
                  exit_status::wrong_usage);
  auto json = c.node().get(bridges_path, {{"node", "all"}});
  json_answer document(json);
  for (auto& node : answers_of_nodes(document.root()))
    for (auto& x : node.answer["bridges"].elements())
      if (auto one = conflict_in(c, x)) {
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

void accept_removals(call& c) {
  bridge_reports x(c, bridge_name(c));
  auto held_configs = x.joined["heldConfigurations"].integer();
  auto configs = counted(held_configs, "configuration") + " that only one side still has";
  // After a restart of Nacos, an operator may only mean the instances.
  bool removes_configs =
    held_configs > 0 && (x.joined["heldInstances"].integer() == 0 || c.has("--yes"));
  if (removes_configs && !c.has("--yes"))
    confirm_on_terminal("Remove " + configs + "?");
  post_to_each_node(c, "/removals", {{"configurations", removes_configs ? "true" : "false"}});
  c.out << "copies that Nacos no longer lists are removed"
        << (removes_configs ? ", and " + configs : "") << '\n';
  if (held_configs > 0 && !removes_configs)
    c.out << "not removed: " << configs << ". To remove them too, use --yes\n";
}

void pause_bridge(call& c) {
  c.node().send("PUT", bridges_path, {{"name", bridge_name(c)}, {"paused", "true"}});
  c.out << "paused: all copies stay as they are\n";
}

void resume_bridge(call& c) {
  c.node().send("PUT", bridges_path, {{"name", bridge_name(c)}, {"paused", "false"}});
  c.out << "resumed\n";
}

} // namespace

void add_bridge_control_commands(command_table& table) {
  add_bridge_command(
    table, "resolve", "Resolves the conflict of a configuration that was changed on both sides.",
    {{"CONFIGURATION", "Its data ID, or group@@id."}},
    {{"--keep", "SIDE", "The version to keep.", {"nacre", "nacos"}}}, resolve_conflict);
  add_bridge_command(
    table, "accept",
    "Confirms that many instances or configurations were removed, so that their copies go now.",
    {bridge_argument()}, {{"--yes", "", "Remove waiting configurations too, and don't ask."}},
    accept_removals);
  add_bridge_command(table, "pause", "Pauses the sync. Synced data is kept.", {bridge_argument()},
                     {}, pause_bridge);
  add_bridge_command(table, "resume", "Resumes the sync.", {bridge_argument()}, {}, resume_bridge);
}

} // namespace nacre::cli
