// nacre users callers: who would be refused by authentication, on any node.
#include <algorithm>
#include <iostream>
#include <tuple>

#include "cli/all_nodes.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/traces.hpp"
#include "cli/units.hpp"
#include "cli/user_calls.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"
#include "protocol/parse_span.hpp"

namespace nacre::cli {

namespace {

constexpr milliseconds default_callers_time = std::chrono::hours(1);

milliseconds time_within(const call& c) {
  auto span = c.has("--within") ? parse_span(c["--within"]) : default_callers_time;
  if (!span || *span <= milliseconds(0) || *span > std::chrono::days(366))
    throw failure("--within can't be " + in_quotes(c["--within"])
                    + ", expected a duration such as 5m or 1h, of at most 366d",
                  exit_status::wrong_usage);
  return *span;
}

bool would_be_refused(const json_value& x) {
  return cell(x["login"]) != "valid" || x["needs"].size() > 0;
}

text_table::cells row_of_caller(const json_value& x) {
  auto login = cell(x["login"]);
  auto lacks = join_list(x["needs"].elements(), ", ", [](auto& one) {
    return cell(one["action"]) + ' ' + cell(one["resource"]);
  });
  return {login == "valid" ? cell(x["user"]) : '(' + (login == "none" ? "no" : login) + " login)",
          cell(x["address"]), application_name(x["app"], x["version"]),
          x["connected"].boolean() == true ? "connected" : span_text(integer(x["idleMs"])),
          lacks.empty() ? "-" : lacks};
}

/// Why the node's list may lack callers, and what to do. Empty if it is complete.
std::string gap_in_callers(const node_answer& x, bool is_of_user) {
  if (!x.problem.empty())
    return x.problem + ". Try again when all nodes answer";
  if (!x.answer["completeSince"].number())
    return "it records callers only once there is an administrator. Run nacre password nacos";
  if (auto count = integer(x.answer["earlierConnections"]); count > 0)
    return "it has " + counted(count, "connection")
           + " from before it recorded, or before a permission was removed. Restart these "
             "applications, or drain the node and undo that";
  if (auto count = integer(x.answer["unchecked"]); is_of_user && count > 0)
    return "it has " + counted(count, "caller")
           + " with an unchecked password, and so with an unknown user. See nacre users callers";
  if (x.answer["complete"].boolean() != true)
    return "its list only goes back to " + time_text(integer(x.answer["completeSince"]))
           + ". Wait, or use a shorter --within";
  return {};
}

void show_callers(call& c) {
  auto within = time_within(c);
  auto json = c.node().get("/nacre/admin/callers", {{"node", "all"},
                                                    {"user", c["USER"]},
                                                    {"withinMs", std::to_string(within.count())},
                                                    {"limit", "10000"}});
  json_answer response(json);
  auto nodes = answers_of_nodes(response.root());
  std::vector<json_value> shown;
  std::int64_t found = 0, refused = 0;
  for (auto& x : nodes) {
    found += integer(x.answer["found"]);
    refused += integer(x.answer["inTrouble"]);
    for (auto& one : x.answer["callers"].elements())
      if (!c["USER"].empty() || would_be_refused(one))
        shown.push_back(one);
  }
  if (found == 0 && !c["USER"].empty() && !user_exists(c.node(), c["USER"]))
    throw failure("there is no user " + in_quotes(c["USER"]) + ", see nacre users");
  std::ranges::stable_sort(shown, {}, [](const json_value& x) {
    return std::tuple(!would_be_refused(x), cell(x["address"]), cell(x["user"]));
  });
  text_table rows({"USER", "ADDRESS", "APPLICATION", "LAST", "LACKS"});
  for (auto& x : shown)
    rows.add(row_of_caller(x));
  c.show(json, rows);
  if (auto wanted = c["USER"].empty() ? refused : found; std::ssize(shown) < wanted)
    std::cerr << "warning: the list has only " << shown.size() << " of " << wanted << " callers\n";
  if (c["--output"] != "json" && c["--output"] != "name")
    c.out << "With authentication, " << refused << " of " << counted(found, "caller")
          << " in the last "
          << (within == default_callers_time ? "hour" : span_text(within.count()))
          << " would be refused. Programs that call less often are not listed." << std::endl;
  for (auto& x : nodes)
    if (auto gap = gap_in_callers(x, !c["USER"].empty()); !gap.empty()) {
      std::cerr << "nacre: callers of " << printable(x.node)
                << " may be missing: " << with_visible_characters(gap) << '\n';
      c.status = exit_status::failed;
    }
  if (refused > 0)
    c.status = exit_status::unhealthy;
}

} // namespace

void add_callers_command(command_table& table) {
  table.push_back(
    {.subject = "Users",
     .name = "users callers",
     .help = "Lists the callers of all nodes that authentication refuses, or would refuse. Exits "
             "with status 10 if there are any, and otherwise with 1 if some may be missing.",
     .arguments = {{"USER", "List all callers with this user instead.", true}},
     .options = {{"--within", "DURATION",
                  "Besides open connections, list those that have called within this time. "
                  "Default: 1h."}},
     .run = show_callers});
}

} // namespace nacre::cli
