// nacre trace: how the changes of a service went through the actors of all nodes.
#include <algorithm>
#include <iomanip>
#include <map>
#include <set>
#include <sstream>

#include "cli/command_table.hpp"
#include "cli/inspect/traces.hpp"
#include "cli/progress.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

constexpr std::int32_t shown_changes_max = 200;

std::string change_title(const json_value& x) {
  std::ostringstream out;
  if (x["instance"])
    out << cell(x["instance"]) << ' ';
  if (auto count = x["instances"].integer(); count > 1)
    out << "and " << count - 1 << " more ";
  out << (cell(x["what"]) == "unchanged" ? "update without effect on instances" : cell(x["what"]));
  if (auto reason = x["reason"].string(); reason && reason != "request")
    out << " (" << *reason << ')';
  auto ms = x["atMicros"].integer() / 1'000;
  out << " at " << time_text(ms) << '.' << std::setfill('0') << std::setw(3) << ms % 1'000;
  return with_visible_characters(out.str());
}

std::string step_details(const json_value& x) {
  static const std::map<std::string, std::string> words_before_peer = {
    {"queued", "for "},
    {"sent", "sent to "},
    {"applied", "from "},
    {"compared", "repair by verify: missing on "},
    {"requested", "repair by verify: requested by "},
  };
  auto action = cell(x["action"]);
  if (auto words = words_before_peer.find(action); words != words_before_peer.end() && x["peer"])
    return ", " + words->second + cell(x["peer"]);
  if (action == "started")
    return ", client " + cell(x["client"]);
  if (action == "loaded")
    return ", " + counted(x["records"].integer(), "record") + " of all services from "
           + cell(x["peer"]);
  return action == "pushed" ? ", " + counted(x["subscribers"].integer(), "subscriber") : "";
}

std::string step_line(const json_value& x, std::size_t node_width) {
  auto ms = x["offsetMicros"].number().value_or(0) / 1e3;
  std::ostringstream out;
  out << std::setw(9) << (ms < 0 ? "" : "+") + decimal_text(ms, 1) << " ms  " << std::left
      << std::setw(static_cast<int>(node_width)) << cell(x["node"]) << "  " << std::setw(17)
      << cell(x["actor"]) << "  " << cell(x["event"]) << step_details(x)
      << (x["merged"] ? " (with a later change)" : "");
  return with_visible_characters(out.str());
}

std::string unknown_nodes_text(const json_value& trace) {
  std::string text;
  for (auto& x : trace["nodes"].elements())
    if (x["unknown"])
      text +=
        with_visible_characters("Unknown: " + cell(x["node"]) + " (" + cell(x["unknown"])) + ")\n";
  return text;
}

/// The unknown nodes, and who has the current list.
std::string delivery_text(const json_value& trace, bool with_times) {
  constexpr std::int64_t named_max = 10;
  auto unknown = unknown_nodes_text(trace);
  std::string noun = unknown.empty() ? "subscriber" : "known subscriber";
  auto count = trace["subscriberCount"].integer();
  if (count == 0)
    return unknown + "No " + noun + "s.\n";
  std::int64_t late = 0;
  std::string names;
  for (auto& x : trace["subscribers"].elements())
    if (x["current"].boolean() != true && ++late <= named_max)
      names += (late == 1 ? " Late: " : "; ") + subscriber_name(x)
               + (with_times ? ", " + lateness(x) : "");
  if (late > named_max)
    names += "; and " + std::to_string(late - named_max) + " more";
  return unknown + std::to_string(count - late) + " of " + counted(count, noun)
         + (count == 1 ? " has" : " have") + " the current list." + names + '\n';
}

/// Prints each step of a change once, although later traces contain it again.
class change_printer {
public:
  /// The new steps of the `last` changes, under their titles.
  std::string news_in(const json_value& trace, std::size_t last = SIZE_MAX) {
    std::size_t width = 0;
    for (auto& x : trace["nodes"].elements())
      width = std::max(width, cell(x["node"]).size());
    // Steps of an unknown node return with it.
    auto before = unknown_nodes_text(trace).empty() || known_.size() > known_max
                    ? std::exchange(known_, {})
                    : known_;
    std::string text;
    for (auto left = trace["changes"].size(); auto& change : trace["changes"].elements()) {
      bool is_wanted = left-- <= last;
      auto title = change_title(change);
      for (auto& x : change["steps"].elements()) {
        auto key = cell(x["node"]) + cell(x["atMicros"]) + cell(x["action"]) + cell(x["peer"])
                   + cell(x["client"]);
        known_.insert(key);
        if (!is_wanted || before.contains(key))
          continue;
        if (std::exchange(title_, title) != title)
          text += title + '\n';
        text += step_line(x, width) + '\n';
      }
    }
    return text;
  }

private:
  static constexpr std::size_t known_max = 100'000;

  std::set<std::string> known_;
  std::string title_;
};

[[noreturn]] void follow_trace(call& c, std::size_t last) {
  change_printer printer;
  std::string delivery;
  for (;; last = SIZE_MAX) {
    json_answer answer(joined_trace(c, std::to_string(shown_changes_max)));
    c.out << printer.news_in(answer.root(), last);
    if (auto now = delivery_text(answer.root(), false); std::exchange(delivery, now) != now)
      c.out << now;
    if (!c.out.flush())
      throw failure("can't write the output");
    pause(std::chrono::seconds(1));
  }
}

bool knows_service(const json_value& trace) {
  auto is_its_own = [](auto& x) { return x["what"].string() != "snapshot loaded"; };
  return trace["exists"].boolean() == true
         || std::ranges::any_of(trace["changes"].elements(), is_its_own);
}

void show_trace(call& c) {
  auto last = c.has("--last") ? parse_int32(c["--last"]).value_or(0) : 10;
  if (last < 1 || last > shown_changes_max)
    throw failure("--last must be a number from 1 to " + std::to_string(shown_changes_max),
                  exit_status::wrong_usage);
  if (c.has("--follow")) {
    if (c["--output"] == "json")
      throw failure("--follow doesn't work with -o json", exit_status::wrong_usage);
    c.require_namespace();
    follow_trace(c, static_cast<std::size_t>(last));
  }
  auto json = joined_trace(c, std::to_string(last));
  json_answer answer(json);
  auto trace = answer.root();
  if (!unknown_nodes_text(trace).empty())
    c.status = exit_status::unhealthy;
  else if (!knows_service(trace))
    throw failure("there is no service " + printable(c["SERVICE"]), exit_status::not_found);
  auto extent = trace["changes"].size() == static_cast<std::size_t>(last)
                  ? "For earlier changes, use --last. "
                  : std::string();
  c.show(json, change_printer().news_in(trace) + extent + "The trace is complete since "
                 + time_text(trace["completeSince"].integer()) + ".\n"
                 + delivery_text(trace, true));
  warn_of_empty_list(trace);
}

} // namespace

void add_trace_command(command_table& table) {
  table.push_back(
    {.subject = "Services",
     .name = "trace",
     .help =
       "Shows how recent changes of a service went through the actors of all nodes. Also "
       "names subscribers that lack the current list. Exits with status 10 if a node is unknown.",
     .arguments = {{"SERVICE", "A name such as shop, or group@@shop."}},
     .options = {{"--follow", "", "Keep printing new steps. Skips some if changes come very fast."},
                 {"--last", "NUMBER", "How many changes to show. Default: 10."}},
     .run = show_trace});
}

} // namespace nacre::cli
