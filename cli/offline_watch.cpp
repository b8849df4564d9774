#include "cli/offline_watch.hpp"

#include <algorithm>

#include "cli/traces.hpp"
#include "cli/units.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

/// Maps offline instances to the timestamps that identify their overrides on all nodes.
std::map<std::string, std::int64_t> offline_in(const json_value& trace) {
  std::map<std::string, std::int64_t> all;
  for (auto& x : trace["offline"].elements())
    all[cell(x["instance"])] = integer(x["setAt"]);
  return all;
}

std::string why_unknown(const node_answer& x) {
  if (!x.problem.empty())
    return x.status == 404 ? "its release has no traces" : x.problem;
  auto listed = static_cast<std::int64_t>(x.answer["subscribers"].size());
  return integer(x.answer["subscriberCount"]) > listed ? "too many subscribers" : "";
}

} // namespace

offline_watch::application& offline_watch::application_of(const json_value& subscriber) {
  auto& x = applications_[{cell(subscriber["address"]), cell(subscriber["app"])}];
  x.name = subscriber_name(subscriber);
  return x;
}

void offline_watch::expect(const std::vector<node_answer>& traces) {
  for (auto& node : traces) {
    if (!why_unknown(node).empty())
      silent_before_.insert(node.node);
    for (auto& x : node.answer["subscribers"].elements()) {
      application_of(x).expected[cell(x["client"])] = integer(x["revision"]);
      note(node.node, x);
    }
  }
}

/// Java 2 ignores the response when it subscribes again after a move. Java 1 may ignore the first
/// poll after a push.
bool offline_watch::application::has_taken_list(const std::string& node,
                                                const json_value& subscriber) {
  auto id = cell(subscriber["client"]);
  if (subscriber["acknowledged"].boolean() == true)
    return true;
  if (subscriber["protocol"].string() != "UDP") // it needs no push if its list is unchanged
    return expected.contains(id) && expected[id] == integer(subscriber["revision"]);
  if (!acknowledges_pushes)
    return true;
  constexpr std::int64_t rounding_ms = 500;
  auto at = integer(subscriber["confirmedAt"]);
  auto& by_node = answered_at[id];
  return at > by_node.try_emplace(node, at).first->second + rounding_ms || by_node.size() > 1;
}

void offline_watch::note(const std::string& node, const json_value& subscriber) {
  auto& x = application_of(subscriber);
  auto id = cell(subscriber["client"]);
  x.present.insert(id);
  x.acknowledges_pushes = x.acknowledges_pushes || subscriber["acknowledged"].boolean() == true;
  bool has_override = applied_since_.contains(node);
  // The subscribers of a busy service are rarely current.
  bool was_given_list = has_override
                        && (subscriber["current"].boolean() == true
                            || integer(subscriber["revision"]) >= applied_since_[node]);
  if (was_given_list && x.has_taken_list(node, subscriber))
    x.confirmed.insert(id);
  if (x.confirmed.contains(id))
    x.unconfirmed.erase(id);
  else
    x.unconfirmed.insert(id);
  has_empty_list_ = has_empty_list_ || (has_override && subscriber["emptyList"]);
}

std::vector<std::string> offline_watch::missing(const std::vector<node_answer>& traces,
                                                const std::vector<std::string>& instances) {
  std::vector<std::string> lines;
  for (auto& [key, x] : applications_)
    x.present.clear();
  auto wanted = offline_in(traces.at(0).answer);
  has_ended_ = true;
  for (auto& node : traces) {
    auto applied = offline_in(node.answer);
    bool has_override = std::ranges::all_of(instances, [&](auto& x) {
      return wanted.contains(x) && applied.contains(x) && applied[x] == wanted[x];
    });
    bool has_loaded = integer(node.answer["commit"]) > 0;
    has_ended_ = has_ended_ && has_loaded
                 && !std::ranges::all_of(instances, [&](auto& x) { return applied.contains(x); });
    if (has_override)
      applied_since_.try_emplace(node.node,
                                 std::max<std::int64_t>(integer(node.answer["revision"]), 1));
    else
      applied_since_.erase(node.node);
    auto why = why_unknown(node);
    if (why.empty() && silent_before_.contains(node.node))
      why = "its subscribers were unknown before the change";
    if (!why.empty())
      lines.push_back(with_visible_characters("Unknown: " + node.node + " (" + why + ')'));
    else if (!has_override)
      lines.push_back(with_visible_characters("Late: " + node.node + " (lacks the override)"));
    for (auto& x : node.answer["subscribers"].elements())
      note(node.node, x);
  }
  add_missing_subscribers(lines);
  return lines;
}

void offline_watch::add_missing_subscribers(std::vector<std::string>& lines) {
  confirmed_ = 0;
  for (auto& entry : applications_) {
    auto& x = entry.second;
    auto needed = std::max<std::size_t>(x.expected.size(), 1);
    if (std::ranges::any_of(x.present, [&](auto& id) { return x.unconfirmed.contains(id); }))
      lines.push_back("Late: " + x.name);
    else if (!x.unconfirmed.empty() && x.present.size() < needed)
      lines.push_back("Unknown: " + x.name + " (disappeared before it confirmed)");
    else
      confirmed_ += std::max(needed, x.present.size());
  }
}

} // namespace nacre::cli
