// nacre sites home: chooses the site at which groups are changed, and waits for the copies.
#include <algorithm>
#include <iostream>
#include <limits>
#include <set>

#include "cli/call.hpp"
#include "cli/command_table.hpp"
#include "cli/confirm.hpp"
#include "cli/progress.hpp"
#include "cli/sites/site_home_texts.hpp"
#include "cli/sites/site_texts.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/sites/site_state.hpp"

namespace nacre::cli {

namespace {

class home_move {
public:
  explicit home_move(call& c)
    : c_(c),
      site_(c["SITE"]),
      names_(c.has("--group") ? c["--group"] : "DEFAULT_GROUP"),
      subject_(printable(c.namespace_id() + '/' + names_)),
      may_drop_(c.has("--drop-changes")) {}

  void run() {
    auto first = ask_after_last_move();
    require_groups(*first);
    if (auto why = first->refusal(); !why.empty() && !may_drop_)
      throw failure(why);
    site_ == this_site ? take_over(*first) : follow(*first);
  }

private:
  using clock = std::chrono::steady_clock;
  static constexpr std::chrono::milliseconds poll_pause{200};

  static std::string path(std::string_view rest) { return std::string(sites_path).append(rest); }

  std::unique_ptr<home_report> ask() {
    auto waited = std::chrono::duration_cast<std::chrono::milliseconds>(clock::now() - began_);
    return std::make_unique<home_report>(
      c_.node().get(path("/home/preview"), {{"home", site_},
                                            {"namespaceId", c_.namespace_id()},
                                            {"groupName", names_},
                                            {"waitedMs", std::to_string(waited.count())}}),
      subject_);
  }

  /// The former home only begins to copy while this site accepts changes.
  std::unique_ptr<home_report> ask_after_last_move() {
    auto report = ask();
    auto is_ending = [](const json_value& x) { return x["endsLastMove"].boolean() == true; };
    progress shown("waiting for the end of the last move");
    while (std::ranges::any_of(report->groups, is_ending) && clock::now() < began_ + c_.timeout()) {
      shown.wait(poll_pause);
      report = ask();
    }
    return report;
  }

  /// A mirror may be set up before its first configuration, so a missing group is only a warning.
  void require_groups(const home_report& report) {
    for (auto& x : requests_of(report)) {
      auto name = cell(x["groupName"]);
      if (x["exists"].boolean() != false)
        continue;
      if (name == all_groups)
        c_.require_namespace();
      if (site_ == this_site)
        throw failure(printable(c_.namespace_id() + '/' + name)
                        + " has no configurations and is not a mirror, see nacre sites",
                      exit_status::not_found);
    }
  }

  void confirm_effect(const std::string& effect) const {
    std::cerr << effect << std::flush;
    if (!c_.has("--yes"))
      confirm("Continue?", "nothing was changed; use --yes if you want this");
  }

  std::string set_home(const json_value& group, fields more = {}) {
    more.insert(more.end(),
                {{"home", site_},
                 {"namespaceId", c_.namespace_id()},
                 {"groupName", group["groupName"] ? cell(group["groupName"]) : names_}});
    if (site_ != this_site)
      more.insert(more.end(), {{"store", cell(group["store"])}, {"seenAt", cell(group["seenAt"])}});
    return c_.node().send("POST", path("/home"), more);
  }

  /// The namespace comes first, because a group's own setting wins.
  static std::vector<json_value> requests_of(const home_report& report) {
    auto all = report.groups;
    std::erase_if(all, [](auto& x) { return x["needsOwnRequest"].boolean() == false; });
    std::ranges::stable_partition(all, [](auto& x) { return cell(x["groupName"]) == all_groups; });
    return all;
  }

  // --- the home moves here ---

  void take_over(const home_report& first) {
    bool is_home =
      std::ranges::all_of(first.groups, [](auto& x) { return cell(x["site"]) == this_site; });
    if (!is_home)
      confirm_effect(first.effect_of_home_here());
    // A home that has answered once is not lost just because a later request fails.
    std::set<std::string> silent;
    for (auto& x : first.groups)
      if (x["problem"])
        silent.insert(cell(x["site"]));
    auto is_ready = [&](const json_value& x) {
      return x["problem"] ? silent.contains(cell(x["site"])) : x["isReady"].boolean() != false;
    };
    if (!may_drop_ && !std::ranges::all_of(first.groups, is_ready))
      wait_until(is_ready,
                 "The home has not moved. Run this command again to go on waiting, or use "
                 "--drop-changes to go on without the rest");
    std::string json;
    for (auto& x : requests_of(first))
      json = set_home(x);
    if (is_home)
      return c_.show(first.json, "this site is already the home of " + subject_ + '\n');
    c_.show(json, "the home of " + subject_ + " is this site\n");
  }

  // --- the home is another site ---

  void follow(const home_report& first) {
    confirm_effect(first.effect_of_mirror());
    std::string json;
    for (auto& x : requests_of(first)) {
      bool keeps = x["keepsChanges"].boolean() == true;
      fields more = {{"keepsChanges", keeps ? "true" : "false"}};
      // Only what the operator has seen may be replaced.
      if (!c_.has("--yes") && (may_drop_ || !keeps))
        more.emplace_back("digest", cell(x["digest"]));
      json = set_home(x, std::move(more));
    }
    wait_until([&](const json_value& x) { return has_arrived(x); },
               subject_
                 + " is read-only here, and the copy goes on. Run this command again to go on "
                   "waiting, or nacre sites home here to accept changes again");
    wait_for_other_nodes();
    c_.show(json, "the home of " + subject_ + " is " + printable(site_) + '\n');
  }

  bool has_arrived(const json_value& group) {
    if (group["home"] && cell(group["home"]) != site_)
      throw failure("another command has changed the home of "
                    + printable(c_.namespace_id() + '/' + cell(group["groupName"]))
                    + ", see nacre sites");
    if (group["lost"]["count"].integer() == 0)
      return group["isReady"].boolean() != false;
    // Without --drop-changes, the report has a refusal.
    set_home(group, {{"keepsChanges", "false"}});
    return false;
  }

  /// Each node compares for itself, and `nacre sites` shows the worst one.
  void wait_for_other_nodes() {
    auto is_behind = [&](const json_value& x) {
      return is_mine(x) && cell(x["state"]) == "loading" && cell(x["problem"]).empty();
    };
    constexpr std::chrono::seconds patience{5};
    for (auto end = clock::now() + patience; clock::now() < end; pause(poll_pause))
      if (json_answer all(c_.node().get(sites_path));
          std::ranges::none_of(all.root()["mirrors"].elements(), is_behind))
        return;
  }

  // --- waiting ---

  bool is_mine(const json_value& mirror) const {
    auto has = [&](std::string_view name) {
      return (',' + names_ + ',').contains(',' + std::string(name) + ',');
    };
    return cell(mirror["namespaceId"]) == c_.namespace_id()
           && (has(all_groups) || has(cell(mirror["groupName"])));
  }

  /// The time limit starts again whenever fewer differences are left than ever before.
  void wait_until(const std::function<bool(const json_value&)>& is_ready,
                  const std::string& advice) {
    progress shown("comparing");
    auto least = std::numeric_limits<std::int64_t>::max();
    std::string problem;
    for (auto end = clock::now() + c_.timeout(); clock::now() < end; shown.wait(poll_pause)) {
      auto left = count_left(is_ready, problem);
      if (left == 0)
        return;
      if (!left)
        continue;
      if (*left < least)
        end = clock::now() + c_.timeout();
      least = std::min(least, *left);
      shown.update("copying, " + std::to_string(*left) + " left");
    }
    throw failure("the copy makes no progress" + reason_of_delay(problem) + ". " + advice);
  }

  /// Counts the groups that are not ready, and their differences. Nothing if a request has failed.
  std::optional<std::int64_t> count_left(const std::function<bool(const json_value&)>& is_ready,
                                         std::string& problem) {
    std::unique_ptr<home_report> report;
    try {
      report = ask();
    } catch (const failure& failed) {
      problem = failed.what();
      return std::nullopt;
    }
    problem.clear();
    if (auto why = report->refusal(); !why.empty() && !may_drop_)
      throw failure(
        why + (site_ == this_site ? "" : ". Until then, this site keeps its contents, read-only"));
    std::int64_t left = 0;
    for (auto& x : report->groups) {
      if (is_ready(x))
        continue;
      if (x["problem"]) {
        problem = with_visible_characters(cell(x["problem"]));
        return std::nullopt;
      }
      left += 1 + x["onlyThere"]["count"].integer() + x["different"]["count"].integer()
              + x["onlyHere"]["count"].integer();
    }
    return left;
  }

  std::string reason_of_delay(const std::string& problem) {
    if (!problem.empty())
      return ": " + problem;
    json_answer all(c_.node().get(sites_path));
    for (auto& x : all.root()["mirrors"].elements())
      if (is_mine(x) && !cell(x["problem"]).empty())
        return ": " + with_visible_characters(cell(x["name"]) + ": " + cell(x["problem"]));
    return ", see nacre sites at both sites";
  }

  call& c_;
  const std::string site_;
  /// Separated by commas.
  const std::string names_;
  const std::string subject_;
  const bool may_drop_;
  const clock::time_point began_ = clock::now();
};

void move_home(call& c) { home_move(c).run(); }

} // namespace

void add_site_home_command(command_table& table) {
  table.push_back(
    {.subject = sites_subject,
     .name = "sites home",
     .help =
       "Makes groups of configurations read-only copies of another site's. Shows the "
       "differences first, and waits for the copy. --group can be repeated, and '*' means the "
       "whole namespace.",
     .arguments = {{"SITE", "A followed site, or here to accept changes again."}},
     .options = {{"--drop-changes", "",
                  "Go on although the new home lacks changes of the old one."},
                 {"--yes", "", "Don't ask."}},
     .takes_groups = true,
     .run = move_home});
}

} // namespace nacre::cli
