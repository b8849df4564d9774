// The commands that look into one node.
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/pages.hpp"
#include "cli/units.hpp"

namespace nacre::cli {

namespace {

void list_limits(call& c) {
  auto json = c.node().get("/nacre/admin/limits");
  json_answer answer(json);
  text_table rows({"LIMIT", "USE", "MAX", "PEAK", "REFUSED", "LARGEST USER", "OPTION"});
  for (auto& x : answer.root()["limits"].elements()) {
    bool is_bytes = cell(x["name"]).starts_with("bytes");
    auto amount = [&](const json_value& number) {
      return !number ? "-" : is_bytes ? bytes_text(integer(number)) : cell(number);
    };
    auto largest = x["largest"];
    rows.add({cell(x["name"]), amount(x["use"]), integer(x["max"]) > 0 ? amount(x["max"]) : "-",
              amount(x["peak"]), cell(x["refused"]),
              largest ? cell(largest["who"]) + " (" + amount(largest["use"]) + ')' : "-",
              cell(x["key"])});
  }
  c.show(json, rows);
}

/// All fields of an object, one per row.
text_table fields_table(const json_value& object) {
  text_table rows({"FIELD", "VALUE"});
  for (auto& [name, value] : object.members()) {
    auto text = cell(value);
    if (value.is_array() || value.is_object())
      text = std::to_string(value.size()) + " items, see -o json";
    rows.add({std::string(name), text});
  }
  return rows;
}

void list_actors(call& c) {
  if (!c["ID"].empty()) {
    auto json = c.node().get("/nacre/admin/actors/" + c["ID"]);
    json_answer answer(json);
    c.show(json, fields_table(answer.root()));
    return;
  }
  auto json = c.node().get("/nacre/admin/actors", {{"kind", c["--kind"]}, {"limit", "10000"}});
  json_answer answer(json);
  text_table rows({"ID", "KIND", "NAME", "WAITING", "HANDLED", "RESTARTS", "SUMMARY"});
  for (auto& x : answer.root()["actors"].elements())
    rows.add({cell(x["id"]), cell(x["kind"]), cell(x["key"]), cell(x["mailboxLength"]),
              cell(x["messagesHandled"]), cell(x["restarts"]), cell(x["summary"])});
  c.show(json, rows);
  warn_of_rows_left_out(rows.size(), answer.root()["count"]);
}

} // namespace

void add_node_commands(command_table& table) {
  constexpr auto subject = "One node";
  table.push_back({.subject = subject,
                   .name = "limits",
                   .help = "Lists the limits of the node, their use, and who uses most.",
                   .run = list_limits});
  table.push_back({.subject = subject,
                   .name = "actors",
                   .help = "Lists the actors of the node with their queued messages, or shows one "
                           "of them. At most 10,000 are listed.",
                   .arguments = {{"ID", "The number of an actor.", true}},
                   .options = {{"--kind", "KIND", "Only actors of this kind, such as service."}},
                   .run = list_actors});
}

} // namespace nacre::cli
