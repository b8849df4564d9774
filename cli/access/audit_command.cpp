// nacre audit: who changed what on any node.
#include <algorithm>
#include <deque>

#include "cli/all_nodes.hpp"
#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/units.hpp"
#include "config/join_list.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

constexpr auto audit_path = "/nacre/admin/audit";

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
  return join_list(entry["parameters"].members(), " ",
                   [](auto& x) { return std::string(x.first) + '=' + cell(x.second); });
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
  std::ranges::stable_sort(
    all, [](auto& a, auto& b) { return a.what["at"].integer() > b.what["at"].integer(); });
  all.resize(std::min(all.size(), limit));
  return all;
}

std::size_t limit_in(const std::string& text) {
  auto number = text.empty() ? 100 : parse_int64(text).value_or(0);
  if (number < 1 || number > 1'000)
    throw failure("--limit needs a number from 1 to 1000", exit_status::wrong_usage);
  return static_cast<std::size_t>(number);
}

/// A node searches only a part of its log for each request. This continues the search.
/// @param search the filters, and the node. @returns an answer like `first`, with all entries
std::string continued_search(node_client& node, const fields& search, std::size_t limit,
                             const json_value& first) {
  std::deque<json_answer> pages;
  auto entries = first["entries"].elements();
  auto next = first["continueTo"];
  while (next.number() && entries.size() < limit) {
    auto to = next.integer();
    // The next page repeats the entries of this millisecond.
    std::erase_if(entries, [&](auto& x) { return x["at"].integer() <= to; });
    auto parameters = search;
    parameters.emplace_back("limit", std::to_string(limit - entries.size()));
    parameters.emplace_back("to", std::to_string(to));
    auto page = pages.emplace_back(node.get(audit_path, parameters)).root();
    for (auto& x : page["entries"].elements())
      entries.push_back(x);
    next = page["continueTo"];
    if (next.number() && next.integer() >= to && entries.size() < limit)
      throw failure("the search doesn't get beyond " + time_text(to));
  }
  json_writer out;
  out.begin_object().key("entries").begin_array();
  for (auto& x : entries)
    copy_json(out, x);
  out.end_array().key("continueTo");
  next.number() ? out.integer(next.integer()) : out.null();
  return out.end_object().take();
}

/// The response of all nodes, after each has reached the limit or the start of its log.
std::string search_all_logs(node_client& node, const fields& filters, std::size_t limit) {
  fields parameters{{"node", "all"}, {"limit", std::to_string(limit)}};
  parameters.append_range(filters);
  auto json = node.get(audit_path, parameters);
  json_answer response(json);
  auto nodes = response.root()["nodes"];
  json_writer out;
  out.begin_object().key("nodes").begin_array();
  for (auto& x : nodes.elements()) {
    if (!x["answer"]["continueTo"].number()) {
      copy_json(out, x);
      continue;
    }
    auto search = filters;
    search.emplace_back("node", cell(x["node"]));
    out.begin_object().field("node", cell(x["node"]));
    try {
      auto answer = continued_search(node, search, limit, x["answer"]);
      out.field("status", x["status"].integer()).key("answer").raw(answer);
    } catch (const failure& failed) {
      copy_json(out.field("error", failed.what()).key("answer"), x["answer"]);
    }
    out.end_object();
  }
  return out.end_array().end_object().take();
}

void show_audit(call& c) {
  auto limit = limit_in(c["--limit"]);
  fields filters;
  for (auto* name : {"user", "address", "action", "result"})
    if (auto& value = c[std::string("--") + name]; !value.empty())
      filters.emplace_back(name, value);
  auto json = search_all_logs(c.node(), filters, limit);
  json_answer response(json);
  auto nodes = answers_of_nodes(response.root());
  text_table rows({"TIME", "WHO", "WHAT", "PARAMETERS", "RESULT", "NODE"});
  for (auto& [node, x] : merged_entries(nodes, limit))
    rows.add({time_text(x["at"].integer()), caller_of(x), cell(x["action"]), parameters_of(x),
              result_of(x), node});
  c.show(json, rows);
  report_missing_nodes(c, nodes);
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
