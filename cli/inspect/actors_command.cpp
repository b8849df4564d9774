// nacre actors: the actors of one node, and the messages that they handle.
#include <algorithm>
#include <iostream>
#include <map>
#include <set>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/pages.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

bool is_running(const json_value& actor) { return actor["state"].string() == "running"; }

/// Adds a row for each value, with a name such as `details.publishers[0].clientId`.
void add_fields(text_table& rows, const std::string& name, const json_value& x) {
  if (x.size() == 0)
    return rows.add({name, cell(x)});
  auto prefix = name.empty() ? name : name + '.';
  for (auto& [key, value] : x.members())
    add_fields(rows, prefix + std::string(key), value);
  for (std::size_t i = 0; auto& value : x.elements())
    add_fields(rows, name + '[' + std::to_string(i++) + ']', value);
}

void show_one_actor(call& c) {
  auto json = c.node().get("/nacre/admin/actors/" + url_encoded(c["ID"]));
  json_answer answer(json);
  text_table rows({"FIELD", "VALUE"});
  for (auto& [name, value] : answer.root().members()) {
    bool needs_answer = name == "mailboxLength" || name == "messagesHandled" || name == "ageMs";
    add_fields(rows, std::string(name),
               needs_answer && !is_running(answer.root()) ? json_value() : value);
  }
  c.show(json, rows);
}

std::string actor_summary(const json_value& x) {
  if (x["state"].string() == "restarting")
    return "restarting after: " + cell(x["lastFailure"]);
  auto text = cell(x["summary"]);
  return x["restarts"].integer() == 0 ? text : text + "; last failure: " + cell(x["lastFailure"]);
}

std::string actor_title(const json_value& x) {
  auto key = cell(x["key"]);
  return with_visible_characters(cell(x["kind"]) + (key.empty() ? "" : ' ' + key));
}

void restart_one_actor(call& c) {
  auto json = c.node().send("POST", "/nacre/admin/actors/" + url_encoded(c["ID"]) + "/restart");
  json_answer answer(json);
  auto actor = answer.root()["actor"];
  auto supervisor = answer.root()["supervisor"];
  auto text = "Actor " + cell(answer.root()["failedId"]) + " (" + actor_title(actor)
              + ") failed: " + cell(actor["lastFailure"]) + ".\n";
  text += "Its supervisor " + cell(supervisor["id"]) + " (" + actor_title(supervisor)
          + ") restarted it as actor " + cell(actor["id"]) + ": "
          + with_visible_characters(cell(actor["summary"])) + ".\n";
  c.show(json,
         text + "It has been restarted " + counted(actor["restarts"].integer(), "time") + ".\n");
}

/// No error, because a kind such as `service` may have no actors at the moment.
void warn_of_unknown_kind(const std::string& kind, const std::set<std::string>& kinds) {
  if (kind.empty() || kinds.contains(kind))
    return;
  std::cerr << "warning: nothing matches the kind " << printable(kind)
            << ". Available kinds: " << with_visible_characters(join_list(kinds, ", ")) << '\n';
}

std::string wanted_kind(const call& c) {
  auto kind = c["--kind"];
  std::ranges::replace(kind, '_', '-');
  return kind;
}

void list_actors(call& c) {
  auto json = c.node().get("/nacre/admin/actors", {{"kind", c["--kind"]}, {"limit", "10000"}});
  json_answer answer(json);
  text_table rows({"ID", "KIND", "NAME", "WAITING", "HANDLED", "RESTARTS", "SUMMARY"});
  for (auto& x : answer.root()["actors"].elements()) {
    auto figure = [&](auto* name) { return is_running(x) ? cell(x[name]) : "-"; };
    rows.add({cell(x["id"]), cell(x["kind"]), cell(x["key"]), figure("mailboxLength"),
              figure("messagesHandled"), cell(x["restarts"]), actor_summary(x)});
  }
  c.show(json, rows);
  warn_of_rows_left_out(rows.size(), answer.root()["count"]);
  std::set<std::string> kinds;
  for (auto& [kind, count] : answer.root()["kinds"].members())
    kinds.emplace(kind);
  if (rows.size() == 0)
    warn_of_unknown_kind(wanted_kind(c), kinds);
}

/// The busiest between the two answers come first.
text_table message_table(const json_value& before, const json_value& now, const std::string& kind) {
  auto key_of = [](auto& x) { return std::pair(cell(x["kind"]), cell(x["message"])); };
  auto number = [](const json_value& x) { return x.number().value_or(0); };
  auto percent = [](double share) { return decimal_text(100 * share, 1) + '%'; };
  std::map<std::pair<std::string, std::string>, json_value> earlier;
  for (auto& x : before["messages"].elements())
    earlier[key_of(x)] = x;
  auto seconds = std::max(number(now["uptimeMs"]) - number(before["uptimeMs"]), 1.0) / 1e3;
  auto per_second = [&](const json_value& x, std::string_view field) {
    return std::max(number(x[field]) - number(earlier[key_of(x)][field]), 0.0) / seconds;
  };
  auto all = now["messages"].elements();
  double busy = 1;
  for (auto& x : all)
    busy += number(x["busyMicros"]);
  std::ranges::stable_sort(all, std::greater(),
                           [&](auto& x) { return per_second(x, "busyMicros"); });
  text_table rows({"KIND", "MESSAGE", "PER SECOND", "BUSY", "COUNT", "TIME", "SLOWEST", "EVENT"});
  for (auto& x : all)
    if (kind.empty() || cell(x["kind"]) == kind)
      rows.add({cell(x["kind"]), cell(x["message"]), decimal_text(per_second(x, "count"), 0),
                percent(per_second(x, "busyMicros") / 1e6), cell(x["count"]),
                percent(number(x["busyMicros"]) / busy),
                decimal_text(number(x["slowestMicros"]) / 1e3, 2) + " ms", cell(x["event"])});
  return rows;
}

void list_messages(call& c) {
  constexpr auto path = "/nacre/admin/actors/messages";
  auto first = c.node().get(path);
  if (c["--output"] == "json")
    return c.show(first, "");
  pause(std::chrono::seconds(1));
  auto second = c.node().get(path);
  json_answer now(second);
  c.show(second, message_table(json_answer(first).root(), now.root(), wanted_kind(c)));
  std::set<std::string> kinds;
  for (auto& x : now.root()["messages"].elements())
    kinds.insert(cell(x["kind"]));
  warn_of_unknown_kind(wanted_kind(c), kinds);
}

void show_actors(call& c) {
  c.require_one_node();
  if (c["ID"].empty() && c.has("--restart"))
    throw failure("--restart needs the ID of an actor", exit_status::wrong_usage);
  if (c["ID"].empty())
    return c.has("--messages") ? list_messages(c) : list_actors(c);
  if (c.has("--messages"))
    throw failure("messages are counted by kind: use --kind instead of an ID",
                  exit_status::wrong_usage);
  c.has("--restart") ? restart_one_actor(c) : show_one_actor(c);
}

} // namespace

void add_actors_command(command_table& table) {
  table.push_back(
    {.subject = "One node",
     .name = "actors",
     .help = "Lists the actors of the node with their queued messages, or shows one of them. "
             "Actors in trouble come first. At most 10,000 are listed.",
     .arguments = {{"ID", "The number of an actor.", true}},
     .options = {{"--kind", "KIND", "Only actors of this kind, such as service."},
                 {"--messages", "",
                  "List the types of messages, the busiest first. PER SECOND and BUSY are measured "
                  "for one second. The other columns count from the start of the node."},
                 {"--restart", "",
                  "Make the actor fail, and show how its supervisor restarts it. Always needs an "
                  "administrator."}},
     .run = show_actors});
}

} // namespace nacre::cli
