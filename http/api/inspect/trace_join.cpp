#include "http/api/inspect/trace_join.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>

#include "http/api/inspect/trace_changes.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

/// A healthy node has a change after this time.
constexpr std::int64_t spreads_within_ms = 2'000;

/// Leaves out nested values. Steps and subscribers have no fractions.
void copy_field(json_writer& out, std::string_view key, const json_value& x) {
  if (auto text = x.string())
    out.field(key, *text);
  else if (auto flag = x.boolean())
    out.field(key, *flag);
  else if (x.number())
    out.field(key, x.integer());
  else if (x.is_null())
    out.null_field(key);
}

void begin_copy(json_writer& out, std::string_view node, const json_value& object) {
  out.begin_object().field("node", node);
  for (auto& [key, x] : object.members())
    copy_field(out, key, x);
}

std::string why_no_trace(const node_answer& x) {
  if (!x.missing.empty() || x.answer.status == 200)
    return x.missing;
  return "status " + std::to_string(x.answer.status);
}

/// The latest commit of the service that a healthy node must have by now.
std::int64_t settled_commit(const json_value& trace) {
  std::int64_t latest = 0;
  for (auto& x : trace["steps"].elements())
    if (x["atMicros"].integer() / 1'000 + spreads_within_ms < trace["at"].integer())
      latest = std::max(latest, x["commit"].integer());
  return latest;
}

/// The digest of the ephemeral instances that most nodes have, or else the newest one. Nothing
/// while a change may still be on its way.
std::optional<std::int64_t> settled_digest(const std::vector<json_value>& traces) {
  std::map<std::int64_t, std::pair<int, std::int64_t>> votes;
  for (auto& x : traces) {
    if (!x["digest"])
      continue;
    if (x["changedAt"].integer() + spreads_within_ms > x["commonTime"].integer())
      return std::nullopt;
    auto& [count, changed_at] = votes[x["digest"].integer()];
    ++count;
    changed_at = std::max(changed_at, x["changedAt"].integer());
  }
  auto best = std::ranges::max_element(votes, {}, [](auto& x) { return x.second; });
  return best == votes.end() ? std::nullopt : std::optional(best->first);
}

/// Writes the field `nodes`. @returns the traces that can be trusted
std::vector<peer_answer> write_nodes(json_writer& out, const std::vector<node_answer>& parts,
                                     std::deque<json_answer>& documents) {
  std::map<std::string, std::pair<json_value, std::string>> by_address;
  std::int64_t commit = 0;
  std::vector<json_value> all;
  for (auto& x : parts) {
    auto trace = documents.emplace_back(x.answer.body).root();
    by_address[x.node] = {trace, why_no_trace(x)};
    commit = std::max(commit, settled_commit(trace));
    all.push_back(trace);
  }
  auto digest = settled_digest(all);
  std::vector<peer_answer> traces;
  out.key("nodes").begin_array();
  for (auto& [node, part] : by_address) {
    auto& [trace, why] = part;
    out.begin_object().field("node", node);
    if (!why.empty())
      out.field("unknown", why);
    else if (trace["commit"].integer() < commit)
      out.field("unknown", "it has not applied a committed change");
    else if (digest && trace["digest"] && trace["digest"].integer() != digest)
      out.field("unknown", "its instances differ from those of other nodes");
    else
      traces.push_back({node, trace});
    out.end_object();
  }
  out.end_array();
  return traces;
}

void write_change(json_writer& out, const traced_change& change) {
  auto start = change.front().at;
  for (auto& x : change)
    if (x.node == change.front().node)
      start = std::min(start, x.at);
  out.begin_object().field("atMicros", start);
  auto title = std::ranges::find_if(change, [](auto& x) { return !x.is_merged && x.json["what"]; });
  if (title == change.end())
    out.field("what", "unchanged");
  else
    for (auto* key : {"what", "reason", "instance", "instances"})
      copy_field(out, key, title->json[key]);
  out.key("steps").begin_array();
  for (auto& x : change) {
    begin_copy(out, x.node, x.json);
    out.field("offsetMicros", x.at - start);
    if (x.is_merged)
      out.field("merged", true);
    out.end_object();
  }
  out.end_array().end_object();
}

void write_joined_subscribers(json_writer& out, const std::vector<peer_answer>& traces) {
  auto is_current = [](const peer_answer& x) { return x.json["current"].boolean() == true; };
  std::vector<peer_answer> all;
  // SDKs that poll subscribe at each node that they ask, and need the list from only one.
  std::map<std::string_view, std::size_t> polling;
  std::int64_t count = 0;
  for (auto& [node, trace] : traces) {
    count += trace["subscriberCount"].integer();
    for (auto& x : trace["subscribers"].elements()) {
      auto place =
        x["protocol"].string() == "UDP"
          ? polling.try_emplace(x["client"].string().value_or(""), all.size()).first->second
          : all.size();
      if (place == all.size()) {
        all.push_back({node, x});
        continue;
      }
      --count;
      if (!is_current(all[place]))
        all[place] = {node, x};
    }
  }
  std::ranges::stable_sort(all, {}, is_current);
  out.field("subscriberCount", count).key("subscribers").begin_array();
  for (auto& x : all) {
    begin_copy(out, x.node, x.json);
    out.end_object();
  }
  out.end_array();
}

} // namespace

std::string join_traces(const service_key& service, const std::vector<node_answer>& parts,
                        std::size_t changes_max) {
  json_writer out;
  out.begin_object()
    .field("namespaceId", service.namespace_id)
    .field("service", service.grouped_name());
  std::deque<json_answer> documents;
  auto traces = write_nodes(out, parts, documents);
  bool exists = false;
  std::int64_t complete_since = 0;
  for (auto& x : traces) {
    exists = exists || x.json["exists"].boolean() == true;
    complete_since = std::max(complete_since, x.json["completeSince"].integer());
  }
  out.field("exists", exists).field("completeSince", complete_since);
  out.key("changes").begin_array();
  for (auto& x : find_changes(traces, changes_max))
    write_change(out, x);
  out.end_array();
  write_joined_subscribers(out, traces);
  out.end_object();
  return out.take();
}

} // namespace nacre
