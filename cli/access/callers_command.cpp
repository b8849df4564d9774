// nacre users callers: who would be refused by authentication, on any node.
#include <algorithm>
#include <iostream>
#include <tuple>

#include "cli/access/user_calls.hpp"
#include "cli/all_nodes.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/inspect/traces.hpp"
#include "cli/units.hpp"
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
          x["connected"].boolean() == true ? "connected" : span_text(x["idleMs"].integer()),
          lacks.empty() ? "-" : lacks};
}

void show_callers(call& c) {
  auto within = time_within(c);
  auto json = c.node().get("/nacre/admin/callers", {{"node", "all"},
                                                    {"user", c["USER"]},
                                                    {"withinMs", std::to_string(within.count())},
                                                    {"limit", "10000"}});
  json_answer response(json);
  auto nodes = answers_of_nodes(response.root());
  auto verdict = joined_in(c, response.root());
  auto found = verdict["found"].integer(), refused = verdict["inTrouble"].integer();
  std::vector<json_value> shown;
  for (auto& x : nodes)
    for (auto& one : x.answer["callers"].elements())
      if (!c["USER"].empty() || would_be_refused(one))
        shown.push_back(one);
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
  for (auto& x : verdict["obstacles"].elements()) {
    std::cerr << "nacre: callers of " << printable(cell(x["node"]))
              << " may be missing: " << with_visible_characters(cell(x["text"])) << '\n';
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
