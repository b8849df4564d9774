#include "cli/bridge_sum.hpp"

#include <algorithm>
#include <iomanip>
#include <span>
#include <sstream>

#include "cli/text_table.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/visible_text.hpp"

namespace nacre::cli {

namespace {

/// With a longer delay, an application that moves would be missing on the other side.
constexpr std::int64_t bridge_delay_ms_max = 5'000;
/// Comparisons are at most five minutes apart.
constexpr std::int64_t comparison_age_ms_max = 360'000;

void add_notes(bridge_sum& sum, const json_value& x) {
  auto add = [&](const json_value& one, const std::string& what) {
    sum.notes.push_back(
      {cell(one["namespaceId"]), cell(one["service"]), cell(one["instance"]), what});
  };
  for (auto& one : x["overrides"].elements())
    add(one, "override: " + cell(one["what"]) + " (" + cell(one["reason"]) + ')');
  for (auto& one : x["dropped"].elements())
    add(one, "dropped, because it is unknown who set it: " + cell(one["what"]));
  sum.more_overrides += integer(x["overridesFound"]) - std::ssize(x["overrides"].elements());
}

void add_services(bridge_sum& sum, const std::string& node, const json_value& x) {
  add_notes(sum, x);
  sum.from_nacos += integer(x["fromNacos"]);
  sum.to_nacos += integer(x["toNacos"]);
  sum.delay_ms = std::max(sum.delay_ms, integer(x["delayMs"]));
  sum.waiting += integer(x["waitingLists"]) + integer(x["waitingPublications"]);
  for (auto& doubt : x["doubtfulRemovals"].elements())
    sum.held += integer(doubt["instances"]);
  if (auto problem = x["problem"].string().value_or(""); !problem.empty())
    sum.problems.push_back(node + ": " + std::string(problem));
  for (auto& refused : x["refused"].elements()) {
    auto start = "Nacos refuses " + cell(refused["instance"]) + ": ";
    auto is_same = [&](auto& known) { return known.starts_with(start); }; // two nodes publish it
    if (std::none_of(sum.problems.begin(), sum.problems.end(), is_same))
      sum.problems.push_back(start + cell(refused["why"]));
  }
  for (auto& rejected : x["rejected"].elements())
    sum.problems.push_back("nacre can't store " + cell(rejected));
  if (auto comparison = x["comparison"]; comparison.is_object()) {
    sum.leader = node;
    sum.services_age_ms = integer(comparison["ageMs"]);
    sum.unconfirmed += integer(comparison["unconfirmed"]);
    sum.differences += integer(comparison["found"]);
  }
}

void add_configs(bridge_sum& sum, const json_value& x) {
  if (!x.is_object())
    return;
  for (auto& one : x["conflicts"].elements())
    sum.conflicts.insert(cell(one["namespaceId"]) + "@@" + cell(one["groupName"]) + "@@"
                         + cell(one["dataId"]));
  auto conflicts = std::ssize(sum.conflicts);
  sum.configs = std::to_string(integer(x["equal"])) + " equal, " + counted(conflicts, "conflict");
  if (auto failed = x["failed"].size(); failed > 0)
    sum.configs += ", " + std::to_string(failed) + " that can't be exchanged";
  if (auto kept = integer(x["keptAfterFinish"]); kept > 0)
    sum.configs += ", " + std::to_string(kept) + " that only nacre has kept";
  sum.held_configs += integer(x["removalsWaiting"]);
  sum.waiting += integer(x["waiting"]);
  if (!x["ageMs"].is_null())
    sum.configs_age_ms = integer(x["ageMs"]);
  if (conflicts > 0)
    sum.problems.push_back(counted(conflicts, "configuration")
                           + " changed on both sides: see nacre bridge diff");
  if (auto refused = std::ssize(x["refused"].elements()); refused > 0)
    sum.problems.push_back(counted(refused, "configuration")
                           + " can't be copied to nacre: see nacre bridge diff");
  if (auto problem = x["problem"].string().value_or(""); !problem.empty())
    sum.problems.emplace_back(problem);
}

} // namespace

std::map<std::string, bridge_sum> sums_of(const std::vector<node_answer>& nodes) {
  std::map<std::string, bridge_sum> sums;
  for (auto& node : nodes)
    for (auto& x : node.answer["bridges"].elements()) {
      auto& sum = sums[cell(x["name"])];
      sum.servers = text_list(x["servers"]);
      sum.is_paused = x["paused"].boolean().value_or(false);
      sum.is_finished = sum.is_finished || x["finished"].boolean().value_or(false);
      sum.username = x["username"].string().value_or("");
      if (auto open = x["open"]; open.is_object())
        (cell(open["severity"]) == "error" ? sum.open_error : sum.open_warning) =
          cell(open["what"]);
      add_services(sum, node.node, x["services"]);
      add_configs(sum, x["configurations"]);
    }
  // Such a node may not even know the bridges.
  for (auto& node : nodes)
    if (node.answer["diskFails"].boolean().value_or(false))
      for (auto& [name, sum] : sums)
        sum.problems.push_back(node.node + " can't write to its disk, so its copies may be late");
  for (auto& node : nodes)
    if (!node.problem.empty())
      for (auto& [name, sum] : sums)
        sum.missing_nodes.push_back(node.node);
  return sums;
}

std::string text_list(const json_value& all) {
  return join_list(all.elements(), ", ", [](auto& x) { return printable(cell(x)); });
}

std::optional<std::int64_t> bridge_sum::age_ms() const {
  if (!services_age_ms || !configs_age_ms)
    return std::nullopt;
  return std::max(*services_age_ms, *configs_age_ms);
}

std::vector<std::string> bridge_sum::all_problems() const {
  auto all = problems;
  if (!is_finished)
    for (auto& node : missing_nodes)
      all.push_back(node + " doesn't answer, so the state of its copies is unknown");
  return all;
}

std::string bridge_sum::obstacle() const {
  if (is_paused)
    return "paused";
  if (!all_problems().empty())
    return "needs attention";
  if (held > 0)
    return "waits before it removes " + counted(held, "instance")
           + " that Nacos no longer lists. If they were really removed: nacre bridge accept";
  if (waiting > 0)
    return "copying, " + std::to_string(waiting) + " to go";
  auto age = age_ms();
  if (!age || *age > comparison_age_ms_max)
    return "copied, comparing both sides";
  if (delay_ms > bridge_delay_ms_max)
    return "changes reach Nacos only after " + delay();
  return differences > 0 ? counted(differences, "difference") + ": see nacre bridge diff" : "";
}

std::string bridge_sum::notes_text(std::size_t count, const std::string& indent) const {
  std::string text;
  count = std::min(count, notes.size());
  for (auto& x : std::span(notes).first(count))
    text += indent
            + with_visible_characters(x.instance + " of " + x.service + " in " + x.namespace_id
                                      + ", " + x.what)
            + '\n';
  if (auto more = static_cast<std::int64_t>(notes.size() - count) + more_overrides; more > 0)
    text +=
      indent + "and " + std::to_string(more) + " more: see nacre bridge diff and nacre overrides\n";
  return text;
}

std::string bridge_sum::delay() const {
  std::ostringstream text;
  text << std::fixed << std::setprecision(1) << static_cast<double>(delay_ms) / 1e3 << " s";
  return text.str();
}

} // namespace nacre::cli
