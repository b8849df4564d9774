// The commands for the members of a cluster and their replicated data.
#include <sstream>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/naming/service_name.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

std::string peer_problem(const json_value& member) { return member["peer"]["linkFailure"].text(); }

/// @param answer of a path about the cluster
void require_cluster(call& c, const json_value& answer) {
  if (cell(answer["mode"]) == "standalone")
    throw failure(c.node().name() + " runs alone, without a cluster");
}

void show_cluster(call& c) {
  auto json = c.node().get("/nacre/admin/cluster");
  json_answer answer(json);
  auto x = answer.root();
  require_cluster(c, x);
  text_table rows({"NODE", "STATE", "LAST MESSAGE", "BEHIND", "DIFFERS", "PROBLEM"});
  for (auto& one : x["members"].elements()) {
    auto peer = one["peer"];
    auto span = [&](const char* key) {
      auto ms = peer[key].integer();
      return peer && ms > 0 ? span_text(ms) : "-";
    };
    bool is_self = cell(one["address"]) == cell(x["self"]);
    auto last = span("heardAgoMs");
    rows.add({cell(one["address"]), cell(one["state"]), last == "-" ? last : last + " ago",
              span("lagMs"), span("differingForMs"),
              is_self ? cell(x["problem"]) : peer_problem(one)});
  }
  c.show(json, rows);
}

/// Lists all services whose instances differ.
void list_differing(call& c) {
  auto json = c.node().get("/nacre/admin/cluster/differing");
  json_answer answer(json);
  auto x = answer.root();
  require_cluster(c, x);
  if (x["equal"].boolean() != true)
    c.status = exit_status::unhealthy;
  text_table rows({"SERVICE", "DIFFERS ON"});
  for (auto& service : x["services"].elements())
    rows.add({service_name(service), join_list(service["nodes"].elements(), ", ", cell)});
  if (c["--output"] == "name")
    return c.show(json, rows);
  std::ostringstream text;
  if (rows.size() > 0)
    rows.print(text);
  else
    text << "No service differs.\n";
  if (auto left_out = x["found"].integer() - static_cast<std::int64_t>(rows.size()); left_out > 0)
    text << '\n' << left_out << " more are left out\n";
  for (auto& missing : x["missingNodes"].elements())
    text << '\n'
         << printable(cell(missing["node"]))
         << " was not compared: " << with_visible_characters(cell(missing["why"])) << '\n';
  c.show(json, text.str());
}

void compare_nodes(call& c) {
  if (c["SERVICE"].empty())
    return list_differing(c);
  auto json = c.node().get("/nacre/admin/cluster/diff", c.admin_service());
  json_answer answer(json);
  require_cluster(c, answer.root());
  text_table rows({"NODE", "SAME INSTANCES", "CLIENTS", "DIFFERENT CLIENTS"});
  bool is_known = false;
  for (auto& x : answer.root()["nodes"].elements()) {
    auto clients =
      join_list(x["differences"].elements(), ", ", [](auto& one) { return cell(one["client"]); });
    is_known = is_known || x["records"].integer() > 0;
    bool answered = x["answered"].boolean() == true;
    bool is_equal = x["equal"].boolean() == true;
    rows.add({cell(x["node"]),
              !answered  ? "no answer"
              : is_equal ? "yes"
                         : "no",
              cell(x["records"]), clients});
  }
  if (!is_known)
    c.require_namespace();
  if (answer.root()["equal"].boolean() != true)
    c.status = exit_status::unhealthy;
  c.show(json, rows);
}

void show_store(call& c) {
  auto json = c.node().get("/nacre/admin/store");
  json_answer answer(json);
  auto x = answer.root();
  text_table rows({"MEMBER", "ADDRESS", "ROLE", "BEHIND"});
  for (auto& one : x["members"].elements()) {
    bool leads = cell(one["id"]) == cell(x["leader"]);
    bool votes = one["votes"].boolean() == true;
    rows.add({cell(one["id"]), cell(one["address"]),
              leads   ? "leader"
              : votes ? "voter"
                      : "learner",
              cell(one["lag"])});
  }
  c.show(json, rows);
  for (auto& problem : {x["problem"], x["disk"]["failing"]})
    if (auto text = problem.string().value_or(""); !text.empty())
      throw failure(with_visible_characters(text), exit_status::unhealthy);
}

void transfer_leadership(call& c) {
  c.node().send("POST", "/nacre/admin/store/transfer", {{"to", c["NODE"]}});
  c.out << "the leader has changed\n";
}

void remove_member(call& c) {
  if (!c.has("--yes"))
    confirm_on_terminal("Remove the member " + printable(c["MEMBER"]) + " for good?");
  c.node().send("POST", "/nacre/admin/store/remove", {{"member", c["MEMBER"]}});
  c.out << "member removed: " << printable(c["MEMBER"]) << '\n';
}

} // namespace

void add_cluster_commands(command_table& table) {
  constexpr auto subject = "Cluster";
  table.push_back({.subject = subject,
                   .name = "cluster",
                   .help = "Lists the members as one node sees them: the time since their last "
                           "message, and whether they are in sync.",
                   .run = show_cluster});
  table.push_back(
    {.subject = subject,
     .name = "diff",
     .help = "Compares the ephemeral instances of a service on all nodes, or lists all services "
             "that differ. The exit status is 10 if there are differences.",
     .arguments = {{"SERVICE", "A name such as shop, or group@@shop.", true}},
     .run = compare_nodes});
  table.push_back({.subject = subject,
                   .name = "store",
                   .help = "Lists the members of the Raft group, which replicates configurations, "
                           "persistent instances, users and settings. BEHIND counts the changes "
                           "that a member lacks, if you ask the leader.",
                   .run = show_store});
  table.push_back({.subject = subject,
                   .name = "store transfer",
                   .help = "Makes another node the leader.",
                   .arguments = {{"NODE", "Its address. Default: the most up-to-date one.", true}},
                   .run = transfer_leadership});
  table.push_back({.subject = subject,
                   .name = "store remove",
                   .help = "Removes a stopped member that will never return.",
                   .arguments = {{"MEMBER", "Its number or address in nacre store."}},
                   .options = {{"--yes", "", "Don't ask."}},
                   .run = remove_member});
}

} // namespace nacre::cli
