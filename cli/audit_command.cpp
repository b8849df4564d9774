// nacre audit: who changed what on any node.
#include <algorithm>
#include <sstream>

#include "cli/all_nodes.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

/// An entry of the log of one node.
struct audit_entry {
  std::string node;
  json_value what;
};

/// `alice@10.0.0.7`, or only the address without a login.
std::string caller_of(const json_value& entry) {
  auto user = entry["user"].string().value_or("");
  return (user.empty() ? "" : std::string(user) + '@') + cell(entry["address"]);
}

std::string parameters_of(const json_value& entry) {
  std::string text;
  for (auto& [name, value] : entry["parameters"].members())
    text += (text.empty() ? "" : " ") + std::string(name) + '=' + cell(value);
  return text;
}

std::string result_of(const json_value& entry) {
  auto why = entry["why"].string().value_or("");
  return cell(entry["result"]) + (why.empty() ? "" : ": " + std::string(why));
}

/// The newest first.
std::vector<audit_entry> merged_entries(const std::vector<node_answer>& nodes, std::size_t limit) {
  std::vector<audit_entry> all;
  for (auto& x : nodes)
    for (auto& entry : x.answer["entries"].elements())
      all.push_back({x.node, entry});
  std::stable_sort(all.begin(), all.end(),
                   [](auto& a, auto& b) { return integer(a.what["at"]) > integer(b.what["at"]); });
  all.resize(std::min(all.size(), limit));
  return all;
}

std::size_t limit_in(const std::string& text) {
  auto number = text.empty() ? 100 : parse_int64(text).value_or(0);
  if (number < 1 || number > 1'000)
    throw failure("--limit needs a number from 1 to 1000", exit_status::wrong_usage);
  return static_cast<std::size_t>(number);
}

void show_audit(call& c) {
  auto limit = limit_in(c["--limit"]);
  fields parameters{{"node", "all"}, {"limit", std::to_string(limit)}};
  for (auto* name : {"user", "address", "action", "result"})
    if (auto& value = c[std::string("--") + name]; !value.empty())
      parameters.emplace_back(name, value);
  auto json = c.node().get("/nacre/admin/audit", parameters);
  json_document response(json);
  auto nodes = answers_of_nodes(response.root(), c.node().name());
  text_table rows({"TIME", "WHO", "WHAT", "PARAMETERS", "RESULT", "NODE"});
  for (auto& [node, x] : merged_entries(nodes, limit))
    rows.add({time_text(integer(x["at"])), caller_of(x), cell(x["action"]), parameters_of(x),
              result_of(x), node});
  if (c["--output"] == "name")
    return c.show(json, rows);
  std::ostringstream text;
  rows.print(text);
  print_missing(text, nodes);
  c.show(json, text.str());
}

} // namespace

void add_audit_command(command_table& table) {
  table.push_back({.subject = "Users",
                   .name = "audit",
                   .help = "Lists who changed what on any node, newest first.",
                   .options = {{"--user", "NAME", "Only what this user did."},
                               {"--address", "IP", "Only requests from this address."},
                               {"--action", "TEXT", "Only paths and requests that contain this."},
                               {"--result",
                                "RESULT",
                                "Only successful, refused or failed requests.",
                                {"ok", "refused", "failed"}},
                               {"--limit", "NUMBER", "At most 1000. Default: 100."}},
                   .run = show_audit});
}

} // namespace nacre::cli
