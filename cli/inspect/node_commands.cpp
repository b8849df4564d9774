// The commands that look into one node.
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"

namespace nacre::cli {

namespace {

void list_limits(call& c) {
  c.require_one_node();
  auto json = c.node().get("/nacre/admin/limits");
  json_answer answer(json);
  text_table rows({"LIMIT", "USE", "MAX", "PEAK", "REFUSED", "LARGEST USER", "OPTION"});
  for (auto& x : answer.root()["limits"].elements()) {
    bool is_bytes = cell(x["name"]).starts_with("bytes");
    auto amount = [&](const json_value& number) {
      return !number ? "-" : is_bytes ? bytes_text(number.integer()) : cell(number);
    };
    auto largest = x["largest"];
    rows.add({cell(x["name"]), amount(x["use"]), x["max"].integer() > 0 ? amount(x["max"]) : "-",
              amount(x["peak"]), cell(x["refused"]),
              largest ? cell(largest["who"]) + " (" + amount(largest["use"]) + ')' : "-",
              cell(x["key"])});
  }
  c.show(json, rows);
}

} // namespace

void add_node_commands(command_table& table) {
  constexpr auto subject = "One node";
  table.push_back({.subject = subject,
                   .name = "limits",
                   .help = "Lists the limits of the node, their use, and who uses most.",
                   .run = list_limits});
}

} // namespace nacre::cli
