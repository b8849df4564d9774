// The commands that move gRPC clients between nodes, so that a node can be stopped.
#include <algorithm>
#include <chrono>
#include <iostream>

#include "cli/all_nodes.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/pages.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

constexpr auto drain_path = "/nacre/admin/drain";

/// Scripts must not wait forever, for example if the other nodes have failed since then.
constexpr std::chrono::minutes drain_limit{3};
/// Enough for a node that restarts, but the stop of a whole cluster must not hang.
constexpr std::chrono::seconds blocked_limit{10};
constexpr std::chrono::seconds report_patience{2};
constexpr std::chrono::milliseconds drain_interval{500};

/// The reasons why a drained node can't be stopped yet, as in `3 clients to move to other nodes`.
/// Empty if there are none.
std::string awaited_in(const std::string& json) {
  json_answer answer(json);
  return join_list(answer.root()["waitsFor"].elements(), ", ", cell);
}

/// A field that each answer of a node about its drain has.
bool drain_flag(call& c, const std::string& json, std::string_view name) {
  json_answer answer(json);
  auto value = answer.root()[name].boolean();
  if (!value)
    throw c.node().foreign_answer();
  return *value;
}

bool can_stop(call& c, const std::string& json) {
  if (!drain_flag(c, json, "draining"))
    throw failure(c.node().name()
                  + " is back in service: an operator wants it, or no other node is ready");
  return drain_flag(c, json, "canStop");
}

/// Whether everything is done, except that the other nodes can't write without this one.
bool is_only_blocked(const std::string& json) {
  json_answer answer(json);
  return answer.root()["blockedBy"].string() == awaited_in(json);
}

/// Nodes report their state once a second, so this one may not know yet that another is ready.
std::string start_drain(call& c) {
  auto end = std::chrono::steady_clock::now() + report_patience;
  for (progress shown("draining " + c.node().name());; shown.wait(drain_interval))
    try {
      return c.node().send("POST", drain_path, {{"force", c.has("--force") ? "true" : "false"}});
    } catch (const state_conflict&) {
      if (std::chrono::steady_clock::now() > end)
        throw;
    }
}

/// The node can be stopped when this returns. @returns its last answer
std::string wait_until_drained(call& c, std::string json) {
  auto began = std::chrono::steady_clock::now();
  auto advanced = began;
  progress shown("draining " + c.node().name());
  while (!can_stop(c, json)) {
    auto awaited = awaited_in(json);
    auto now = std::chrono::steady_clock::now();
    if (!is_only_blocked(json))
      advanced = now;
    if (now - advanced > blocked_limit)
      throw failure(c.node().name() + " can't be stopped: writes need "
                    + with_visible_characters(awaited)
                    + ". It stays drained. Use --force to stop it anyway, or --undo");
    if (now - began > drain_limit)
      throw failure(c.node().name() + " is still waiting for " + with_visible_characters(awaited));
    shown.update("waiting for " + awaited);
    shown.wait(drain_interval);
    json = c.node().get(drain_path);
  }
  return json;
}

void drain(call& c) {
  c.require_one_node();
  if (c.has("--undo")) {
    if (drain_flag(c, c.node().send("DELETE", drain_path), "draining"))
      throw failure(c.node().name() + " is still drained");
    c.out << c.node().name() << " is back in service\n";
    return;
  }
  auto json = start_drain(c);
  if (c.has("--wait"))
    json = wait_until_drained(c, std::move(json));
  json_answer answer(json);
  for (auto& x : answer.root()["silentNodes"].elements())
    std::cerr << "nacre: warning: " << printable(cell(x)) << " doesn't answer\n";
  if (answer.root()["certificateInvalid"].boolean() == true)
    std::cerr << "nacre: warning: the node may not return, because its certificate is invalid. See "
                 "nacre status\n";
  auto state = can_stop(c, json) ? " can be stopped"
                                 : " is waiting for " + with_visible_characters(awaited_in(json));
  c.out << c.node().name() << state << '\n';
}

void list_applications(call& c) {
  constexpr std::size_t shown_max = 3;
  auto json = c.node().get("/nacre/admin/connections/groups", {{"node", "all"}});
  json_answer response(json);
  auto all = joined_in(c, response.root());
  text_table rows({"APPLICATION", "SDK", "CLIENTS", "SILENT", "ADDRESSES", "WITHOUT TLS"});
  for (auto& x : all["groups"].elements())
    rows.add({cell(x["app"]), cell(x["version"]), cell(x["clients"]), cell(x["silent"]),
              join_first(shown_max, x["ips"].elements(), ", ", cell)
                + (x["ips"].size() > shown_max ? ", …" : ""),
              cell(x["withoutTls"])});
  c.show(json, rows);
  if (auto more = all["unlisted"].integer(); more > 0)
    std::cerr << "warning: the list lacks " << more << " small groups\n";
  report_missing_nodes(c, answers_of_nodes(response.root()));
}

void list_connections(call& c) {
  if (c.has("--apps"))
    return list_applications(c);
  if (!c.has("--nodes"))
    c.require_one_node();
  auto json = c.node().get("/nacre/admin/connections", {{"limit", "10000"}});
  json_answer answer(json);
  if (c.has("--nodes")) {
    text_table rows({"NODE", "CLIENTS", "TAKES MORE"});
    for (auto& x : answer.root()["nodes"].elements())
      rows.add({cell(x["address"]), cell(x["clients"]),
                x["takesClients"].boolean() == true ? "yes" : "no"});
    return c.show(json, rows);
  }
  text_table rows({"ID", "CLIENT", "APPLICATION", "SDK", "CONNECTED", "TLS"});
  for (auto& x : answer.root()["connections"].elements())
    rows.add({cell(x["id"]), cell(x["ip"]), cell(x["app"]), cell(x["version"]),
              time_text(x["connectedAt"].integer()), x["tls"].boolean() == true ? "yes" : "no"});
  c.show(json, rows);
  warn_of_rows_left_out(rows.size(), answer.root()["found"]);
}

void move_connection(call& c) {
  c.require_one_node();
  c.node().send("POST", "/nacre/admin/connections/move", {{"id", c["ID"]}, {"to", c["--to"]}});
  c.out << "asked to move: " << printable(c["ID"]) << '\n';
}

void rebalance_connections(call& c) {
  c.node().send("POST", "/nacre/admin/connections/rebalance");
  c.out << "nodes with many clients move some of them; see nacre connections --nodes\n";
}

} // namespace

void add_connection_commands(command_table& table) {
  constexpr auto subject = "Maintenance";
  table.push_back(
    {.subject = subject,
     .name = "drain",
     .help = "Drains a node before you stop it. Load balancers no longer use it, "
             "and its clients move to other nodes.",
     .options =
       {{"--wait", "", "Return when the node can be stopped, or fail and say why not."},
        {"--undo", "", "Undrain the node."},
        {"--force", "",
         "Drain it even if the other nodes can't take its clients, or can't write without it."}},
     .run = drain});
  table.push_back(
    {.subject = subject,
     .name = "connections",
     .help = "Lists the gRPC clients of one node, at most 10,000.",
     .options = {{"--nodes", "", "How many clients each node has, instead."},
                 {"--apps", "", "How many clients each application has on all nodes, instead."}},
     .run = list_connections});
  table.push_back(
    {.subject = subject,
     .name = "connections move",
     .help = "Asks a client to move to another node.",
     .arguments = {{"ID", "The first column of nacre connections."}},
     .options =
       {{"--to", "NODE",
         "Its address, which only Java and C++ clients follow. Default: the one with the fewest "
         "clients."}},
     .run = move_connection});
  table.push_back({.subject = subject,
                   .name = "connections rebalance",
                   .help = "Rebalances the clients across all nodes that are ready.",
                   .run = rebalance_connections});
}

} // namespace nacre::cli
