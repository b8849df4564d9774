#include "http/api/inspect/trace_changes.hpp"

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <map>
#include <tuple>

namespace nacre {

namespace {

using step_list = std::vector<reported_step>;

step_list read_steps(const std::vector<peer_answer>& traces) {
  step_list all;
  for (auto& trace : traces)
    for (auto& x : trace.json["steps"].elements()) {
      auto text = [&](auto* key) { return x[key].string().value_or(""); };
      auto id = x["commit"].as_text();
      if (x["version"])
        id.append(text("version")).append(text("state")).append(text("client"));
      all.push_back({x, trace.node, text("action"), text("peer"), text("client"), std::move(id),
                     x["atMicros"].integer(), x["list"].integer(), all.size()});
    }
  return all;
}

bool changes_data(const reported_step& x) {
  return x.action == "committed" || x.action == "applied" || x.action == "loaded";
}

/// The time between `x` and the nearest step of the change, preferably on the same node.
auto distance_to(const traced_change& change, const reported_step& x) {
  std::pair nearest(true, INT64_MAX);
  for (auto& y : change)
    if (changes_data(y))
      nearest = std::min(nearest, {y.node != x.node, std::abs(y.at - x.at)});
  return nearest;
}

/// Leaves out records that have changed no list, such as repeated registrations.
std::vector<traced_change> group_by_id(step_list steps) {
  std::ranges::stable_sort(steps, {}, &reported_step::at);
  std::vector<traced_change> changes;
  std::map<std::string_view, std::vector<std::size_t>> with_id;
  // A record keeps its version while its health changes back and forth. So a node joins only those
  // changes of a version that began after its previous one.
  std::map<std::pair<std::string_view, std::string_view>, std::size_t> first_joinable;
  for (auto& x : steps) {
    if (!changes_data(x))
      continue;
    auto& known = with_id[x.id];
    auto version = x.json["version"].string();
    auto& joinable = first_joinable[{x.node, version.value_or("")}];
    if (x.id.empty() || known.empty() || (version && known.back() < joinable)) {
      known.push_back(changes.size());
      changes.emplace_back();
    }
    changes[known.back()].push_back(x);
    joinable = known.back() + 1;
  }
  for (auto& x : steps)
    if (auto& known = with_id[x.id]; !changes_data(x) && !x.id.empty() && !known.empty()) {
      auto distance = [&](std::size_t i) { return distance_to(changes[i], x); };
      changes[std::ranges::min(known, {}, distance)].push_back(x);
    }
  return changes;
}

/// The next step on the same node with this action. Null if there is none.
template <class Condition>
const reported_step* next_step(const step_list& all, const reported_step& after,
                               std::string_view action, Condition matches) {
  for (auto i = after.position + 1; i < all.size() && all[i].node == after.node; ++i)
    if (all[i].action == action && matches(all[i]))
      return &all[i];
  return nullptr;
}

bool delivers(const reported_step& sent, const reported_step& applied) {
  return sent.action == "sent" && applied.action == "applied" && sent.node == applied.peer
         && sent.peer == applied.node && sent.id == applied.id;
}

void add_step(traced_change& to, const reported_step& x, bool is_merged) {
  if (std::ranges::count(to, x.position, &reported_step::position) == 0)
    to.emplace_back(x).is_merged = is_merged;
}

/// A `DistroDelayTask` sends the record as it is when the task is due.
void add_merged_syncs(traced_change& change, const step_list& all) {
  for (auto& queued : step_list(change)) {
    auto is_its_task = [&](auto& x) {
      return x.action == "sent" && x.node == queued.node && x.peer == queued.peer
             && x.client == queued.client;
    };
    if (queued.action != "queued" || std::ranges::any_of(change, is_its_task))
      continue;
    auto* sent = next_step(all, queued, "sent", is_its_task);
    if (!sent)
      continue;
    add_step(change, *sent, true);
    if (sent->json["version"].string() == queued.json["version"].string())
      continue; // the health has changed back, so the peer had nothing to apply
    auto result = std::ranges::find_if(all, [&](auto& x) { return delivers(*sent, x); });
    if (result != all.end())
      add_step(change, *result, true);
  }
}

void add_pushes(traced_change& change, const step_list& all) {
  for (auto& applied : step_list(change)) {
    if (applied.action != "applied")
      continue;
    auto* event =
      next_step(all, applied, "notified", [&](auto& x) { return x.list == applied.list; });
    if (!event)
      continue;
    add_step(change, *event, applied.is_merged);
    if (auto* push =
          next_step(all, *event, "pushed", [&](auto& x) { return x.list >= event->list; }))
      add_step(change, *push, applied.is_merged || push->list != event->list);
  }
}

/// A node lists the step of the client's actor right before that of the service.
void add_starts(traced_change& change, const step_list& all) {
  for (auto& x : step_list(change))
    if (auto* before = x.position > 0 ? &all[x.position - 1] : nullptr;
        before && before->action == "started" && before->node == x.node)
      add_step(change, *before, x.is_merged);
}

traced_change in_causal_order(traced_change change) {
  // A client's change goes to its service and to Distro at the same time. Show the service first.
  auto is_origin = [](auto& x) {
    return (x.action == "started" || changes_data(x)) && x.peer.empty();
  };
  std::ranges::sort(change, {}, [&](auto& x) { return std::pair(!is_origin(x), x.position); });
  std::map<std::string_view, std::deque<reported_step>> lanes;
  for (auto& x : change)
    lanes[x.node].push_back(x);
  traced_change ordered;
  auto rank = [&](auto& lane) {
    auto& x = lane.second.front();
    auto is_cause = [&](auto& y) { return delivers(y, x); };
    bool waits = std::ranges::any_of(change, is_cause) && std::ranges::none_of(ordered, is_cause);
    return std::tuple(waits, ordered.empty() && !is_origin(x), x.at);
  };
  while (!lanes.empty()) {
    auto next = std::ranges::min_element(lanes, {}, rank);
    ordered.push_back(std::move(next->second.front()));
    next->second.pop_front();
    if (next->second.empty())
      lanes.erase(next);
  }
  return ordered;
}

} // namespace

std::vector<traced_change> find_changes(const std::vector<peer_answer>& traces, std::size_t limit) {
  auto all = read_steps(traces);
  auto changes = group_by_id(all);
  if (changes.size() > limit)
    changes.erase(changes.begin(), changes.end() - static_cast<std::ptrdiff_t>(limit));
  for (auto& x : changes) {
    add_starts(x, all);
    add_merged_syncs(x, all);
    add_pushes(x, all);
    x = in_causal_order(std::move(x));
  }
  return changes;
}

} // namespace nacre
