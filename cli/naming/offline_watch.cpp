#include "cli/naming/offline_watch.hpp"

#include <algorithm>
#include <iterator>
#include <optional>

#include "cli/inspect/traces.hpp"
#include "cli/units.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

/// Maps offline instances to the timestamps that identify their overrides on all nodes.
std::map<std::string, std::int64_t> offline_in(const json_value& trace) {
  std::map<std::string, std::int64_t> all;
  for (auto& x : trace["offline"].elements())
    all[cell(x["instance"])] = x["setAt"].integer();
  return all;
}

std::string why_unknown(const node_answer& x) {
  if (!x.problem.empty())
    return x.problem;
  auto listed = static_cast<std::int64_t>(x.answer["subscribers"].size());
  return x.answer["subscriberCount"].integer() > listed ? "too many subscribers" : "";
}

/// Without the field `lists`, the subscriber itself has the fields of its only list.
std::vector<json_value> lists_of(const json_value& subscriber) {
  return subscriber["lists"] ? subscriber["lists"].elements() : std::vector{subscriber};
}

std::pair<std::string, std::string> key_of(const json_value& subscriber, const json_value& list) {
  return {cell(subscriber["client"]), list["clusters"].text()};
}

/// If most nodes call this one `DOWN`: how much longer its clients may need to move.
std::optional<std::chrono::milliseconds> time_left_if_down(const std::string& node,
                                                           const std::vector<node_answer>& traces) {
  std::size_t votes = 0;
  std::int64_t left_ms = 0;
  for (auto& voter : traces)
    for (auto& x : voter.answer["down"].elements())
      if (x["node"].string() == node) {
        ++votes;
        left_ms = std::max(left_ms, x["remainingMs"].integer());
      }
  return votes * 2 > traces.size() ? std::optional(std::chrono::milliseconds(left_ms))
                                   : std::nullopt;
}

} // namespace

offline_watch::application& offline_watch::application_of(const json_value& subscriber) {
  auto& x = applications_[{cell(subscriber["address"]), cell(subscriber["app"])}];
  x.name = subscriber_name(subscriber);
  return x;
}

void offline_watch::expect(const std::vector<node_answer>& traces, time_point now) {
  for (auto& node : traces) {
    moving_.expect(node.answer, now);
    if (!why_unknown(node).empty())
      moving_.expect_silent(node.node);
    for (auto& x : node.answer["subscribers"].elements()) {
      for (auto& list : lists_of(x))
        application_of(x).expected[key_of(x, list)] = list["revision"].integer();
      note(node.node, x);
    }
  }
}

/// Java 2 ignores the response when it subscribes again after a move. Java 1 may ignore the first
/// poll after a push.
bool offline_watch::application::has_taken_list(const std::string& node,
                                                const json_value& subscriber,
                                                const json_value& list) {
  auto id = key_of(subscriber, list);
  if (list["acknowledged"].boolean() == true)
    return true;
  if (subscriber["protocol"].string() != "UDP") // it needs no push if its list is unchanged
    return expected.contains(id) && expected[id] == list["revision"].integer();
  if (!acknowledges_pushes)
    return true;
  constexpr std::int64_t rounding_ms = 500;
  auto at = subscriber["confirmedAt"].integer();
  auto& by_node = answered_at[id];
  return at > by_node.try_emplace(node, at).first->second + rounding_ms || by_node.size() > 1;
}

void offline_watch::note(const std::string& node, const json_value& subscriber) {
  auto& x = application_of(subscriber);
  bool has_override = applied_since_.contains(node);
  for (auto& list : lists_of(subscriber)) {
    auto id = key_of(subscriber, list);
    x.present.insert(id);
    x.acknowledges_pushes = x.acknowledges_pushes || list["acknowledged"].boolean() == true;
    // The subscribers of a busy service are rarely current.
    bool was_given_list =
      has_override
      && (list["current"].boolean() == true || list["revision"].integer() >= applied_since_[node]);
    if (was_given_list && x.has_taken_list(node, subscriber, list))
      x.confirmed.insert(id);
    if (x.confirmed.contains(id))
      x.unconfirmed.erase(id);
    else
      x.unconfirmed.insert(id);
  }
  has_empty_list_ = has_empty_list_ || (has_override && subscriber["emptyList"]);
}

std::string offline_watch::note_node(const node_answer& node, bool has_override, time_point now) {
  if (has_override)
    applied_since_.try_emplace(node.node,
                               std::max<std::int64_t>(node.answer["revision"].integer(), 1));
  else
    applied_since_.erase(node.node);
  auto why = why_unknown(node);
  if (why.empty()) {
    moving_.note_answer(node.node, node.answer, now);
    return has_override ? "" : "Late: " + node.node + " (lacks the override)";
  }
  bool is_silent = !node.problem.empty() && node.status == 0;
  return "Unknown: " + node.node + " (" + why + ')'
         + (is_silent ? ". Bring it back, or use --ignore-down if it has no clients any more" : "");
}

bool offline_watch::is_gone(const std::string& node, const std::vector<node_answer>& traces,
                            time_point now) {
  if (moving_.note_if_stopped(node, traces[0].answer, now))
    return true;
  auto left = time_left_if_down(node, traces);
  if (!left)
    return false;
  down_.insert(node);
  if (ignores_down_)
    moving_.note_ignored(node, *left, now);
  return ignores_down_;
}

std::vector<std::string> offline_watch::missing(const std::vector<node_answer>& traces,
                                                const std::vector<std::string>& instances,
                                                time_point now) {
  std::vector<std::string> lines;
  for (auto& [key, x] : applications_)
    x.present.clear();
  auto wanted = offline_in(traces.at(0).answer);
  // A short-lived subscriber that never had the instance must not fail the command.
  bool skips_subscribers = has_only_moving_left_ && !moving_.awaited(now).empty();
  has_empty_list_ = has_empty_list_ && skips_subscribers;
  has_ended_ = true;
  down_.clear();
  for (auto& node : traces) {
    if (!node.problem.empty() && is_gone(node.node, traces, now)) {
      applied_since_.erase(node.node);
      continue;
    }
    auto applied = offline_in(node.answer);
    bool has_override = std::ranges::all_of(instances, [&](auto& x) {
      return wanted.contains(x) && applied.contains(x) && applied[x] == wanted[x];
    });
    bool has_loaded = node.answer["commit"].integer() > 0;
    has_ended_ = has_ended_ && has_loaded
                 && !std::ranges::all_of(instances, [&](auto& x) { return applied.contains(x); });
    if (auto line = note_node(node, has_override, now); !line.empty())
      lines.push_back(with_visible_characters(line));
    if (!skips_subscribers)
      for (auto& x : node.answer["subscribers"].elements())
        note(node.node, x);
  }
  add_missing_subscribers(lines);
  has_only_moving_left_ = lines.empty();
  std::ranges::move(moving_.awaited(now), std::back_inserter(lines));
  return lines;
}

std::size_t offline_watch::application::clients() const {
  std::set<std::string_view> before, now;
  for (auto& x : expected)
    before.insert(x.first.first);
  for (auto& x : present)
    now.insert(x.first);
  return std::max({before.size(), now.size(), std::size_t{1}});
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
      confirmed_ += x.clients();
  }
}

} // namespace nacre::cli
