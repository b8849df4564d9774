#include "cli/configs/rollout_driver.hpp"

#include <algorithm>
#include <utility>

#include "cli/units.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/config_entry.hpp"

namespace nacre::cli {

namespace {

constexpr milliseconds reading_interval{5'000};
/// How long the command waits for a node that fails, or for listeners that reconnect.
constexpr milliseconds rollout_grace{60'000};
constexpr int failed_checks_max = 3;
constexpr auto by_interruption = "the command was interrupted";

/// The addresses of listeners that `chosen` stands for. The environment of a check has no room for
/// any number of them.
address_set listed_addresses(const address_set& chosen, const listener_reading& now) {
  if (!chosen.contains(all_addresses))
    return chosen;
  return choose_addresses(now, {}, {rollout_addresses_max}, 0);
}

/// Such as `2 of 12 addresses (10.0.3.14, 10.0.3.15 with 2 listeners)`.
std::string audience_text(const address_set& chosen, const listener_reading& before) {
  constexpr std::size_t named_max = 5;
  auto total = before.by_address.size();
  auto addresses = [](std::size_t x) { return x == 1 ? " address" : " addresses"; };
  if (chosen.contains(all_addresses))
    return "all clients (" + std::to_string(total) + addresses(total) + ')';
  std::string names;
  std::size_t count = 0;
  for (auto next = chosen.begin(); next != chosen.end() && count < named_max; ++next) {
    names.append(count++ == 0 ? "" : ", ").append(*next);
    if (auto at = before.by_address.find(*next);
        at != before.by_address.end() && at->second.size() > 1)
      names += " with " + std::to_string(at->second.size()) + " listeners";
  }
  total = std::max(total, chosen.size());
  return std::to_string(chosen.size()) + " of " + std::to_string(total) + addresses(total) + " ("
         + names + (count < chosen.size() ? ", ...)" : ")");
}

/// Going back restores the content, but not the state of an application.
std::string restart_advice(const address_set& addresses) {
  if (addresses.contains(all_addresses))
    return " All clients had the content. Restart those that don't recover";
  return addresses.empty()
           ? ""
           : " Restart these if they don't recover: " + address_list(addresses, ", ");
}

} // namespace

/// One step: widens the rollout, and watches it until a whole wait has been good.
class rollout_driver::step_run {
public:
  step_run(rollout_driver& driver, std::size_t index)
    : driver_(driver),
      host_(driver.host_),
      step_(driver.plan_.steps[index]),
      title_("step " + std::to_string(index + 1) + " of "
             + std::to_string(driver.plan_.steps.size())),
      deadline_(host_.now() + 2 * driver.plan_.wait + rollout_grace) {}

  /// @returns why the rollout must stop. Empty if the step has passed
  std::string run() {
    while (!has_passed_ && why_stop_.empty()) {
      if (host_.is_interrupted())
        why_stop_ = by_interruption;
      else if (host_.now() >= deadline_)
        why_stop_ = "timed out: " + problem_;
      else
        advance();
    }
    auto result = !has_passed_ ? why_stop_ : is_widened_ ? "passed" : "passed already";
    driver_.out_ << title_ << ": " << audience_ << result << '\n' << std::flush;
    return has_passed_ ? "" : title_ + ": " + why_stop_;
  }

private:
  void advance() {
    auto began = host_.now();
    try {
      is_widened_ ? read(began) : widen();
    } catch (const not_permitted& x) {
      why_stop_ = x.what();
    } catch (const failure& x) {
      interrupt(x.what());
    }
    if (has_passed_ || !why_stop_.empty())
      return;
    host_.wait(reading_interval, title_ + ": " + (good_since_ ? "going well" : problem_));
  }

  void widen() {
    auto& rollout = driver_.rollout_;
    if (!watch_) { // a repeated request names the same addresses
      // The clients of a missing node must come back, so they still count.
      if (auto missing = driver_.read_listeners().missing_node; !missing.empty())
        driver_.out_ << title_ << " uses an earlier list of listeners, as " << missing << '\n';
      const auto& before = driver_.complete_reading_.value();
      chosen_ = choose_addresses(before, rollout.addresses, step_, rollout.id);
      if (chosen_.empty())
        return interrupt("no client listens");
      audience_ = audience_text(chosen_, before) + ": ";
      checked_ = listed_addresses(chosen_, before);
      has_passed_ = chosen_ == driver_.passed_;
      watch_.emplace(before);
    }
    if (has_passed_ || host_.is_interrupted())
      return;
    rollout.addresses = chosen_; // also if the answer is lost
    try {
      driver_.send_step("widen", {{"addresses", address_list(chosen_)}});
    } catch (const state_conflict&) {
      why_stop_ = ended_elsewhere;
    }
    is_widened_ = true;
  }

  void read(milliseconds began) {
    // The check also runs while the node fails, so that a stop doesn't wait for the deadline.
    bool can_check = !checked_.empty();
    bool is_good = can_check && host_.check(checked_);
    failed_checks_ = can_check && !is_good ? failed_checks_ + 1 : 0;
    if (failed_checks_ == failed_checks_max && !host_.is_interrupted()) {
      why_stop_ = "the check failed " + std::to_string(failed_checks_max) + " times";
      return;
    }
    auto now = driver_.read_listeners();
    auto rollout = driver_.read_rollout();
    if (!rollout || rollout->id != driver_.rollout_.id) {
      why_stop_ = ended_elsewhere;
      return;
    }
    bool is_widened_elsewhere = rollout->addresses != chosen_;
    chosen_ = driver_.rollout_.addresses = rollout->addresses;
    auto found = watch_->judge(now, chosen_);
    // An application that has crashed stays in the check, until another one has taken its place.
    if (found.problem.empty() && !found.is_open)
      checked_ = listed_addresses(chosen_, now);
    if (!is_good)
      interrupt(can_check ? "the check failed" : "no client listens");
    else if (is_widened_elsewhere)
      interrupt("somebody else has added addresses");
    else if (!found.problem.empty())
      interrupt(found.problem);
    else if (!found.is_open)
      count_good_reading(began);
  }

  void count_good_reading(milliseconds began) {
    if (!good_since_)
      good_since_ = host_.now();
    has_passed_ =
      driver_.plan_.wait == milliseconds(0) || began >= *good_since_ + driver_.plan_.wait;
    if (has_passed_)
      driver_.passed_ = chosen_;
  }

  void interrupt(std::string problem) {
    problem_ = std::move(problem);
    good_since_.reset();
  }

  static constexpr auto ended_elsewhere = "the rollout is no longer open";

  rollout_driver& driver_;
  rollout_host& host_;
  const rollout_step step_;
  const std::string title_;
  const milliseconds deadline_;
  std::string audience_;
  address_set chosen_;
  /// The addresses for the next check.
  address_set checked_;
  std::optional<listener_watch> watch_;
  bool is_widened_ = false;
  int failed_checks_ = 0;
  std::optional<milliseconds> good_since_;
  /// The last interruption.
  std::string problem_ = "waiting for the check";
  bool has_passed_ = false;
  std::string why_stop_;
};

// --- requests ---

std::string rollout_driver::send(const std::string& method, const std::string& path,
                                 fields parameters) {
  parameters.append_range(plan_.key);
  if (method == "GET") // a node that is cut off must not confirm anything
    parameters.emplace_back("consistency", "linearizable");
  return host_.send(method, path, parameters);
}

std::string rollout_driver::send_step(const std::string& step, fields parameters) {
  parameters.emplace_back("id", std::to_string(rollout_.id));
  return send("POST", rollouts_path + ('/' + step), std::move(parameters));
}

std::optional<rollout_driver::open_rollout> rollout_driver::read_rollout() {
  json_answer answer(send("GET", rollouts_path));
  auto all = answer.root()["rollouts"].elements();
  if (all.empty())
    return std::nullopt;
  open_rollout found{static_cast<std::uint64_t>(all.front()["id"].integer()), {}};
  for (const auto& x : all.front()["addresses"].elements())
    found.addresses.emplace(x.string().value_or(""));
  return found;
}

listener_reading rollout_driver::read_listeners() {
  auto data_id = std::ranges::find(plan_.key, "dataId", &fields::value_type::first)->second;
  listener_reading now(send("GET", "/nacre/admin/configs", {{"key", data_id}, {"node", "all"}}));
  if (now.missing_node.empty())
    complete_reading_ = now;
  return now;
}

std::string rollout_driver::read_end() {
  json_answer answer(send("GET", "/v3/admin/cs/history/list", {{"pageSize", "500"}}));
  for (const auto& x : answer.root()["data"]["pageItems"].elements())
    if (static_cast<std::uint64_t>(x["rolloutId"].integer()) == rollout_.id)
      return x["rolloutEnd"].text();
  return {};
}

// --- the course of a rollout ---

exit_status rollout_driver::start(const std::string& content, const fields& details) {
  if (auto open = read_rollout())
    throw failure(plan_.name + " already has rollout " + std::to_string(open->id)
                  + ". Use nacre rollouts continue, or nacre rollouts stop");
  auto before = read_listeners();
  if (before.formal_md5 == hex_md5(content)) {
    out_ << "unchanged: " << plan_.name << " already has this content\n";
    return exit_status::success;
  }
  require_good_start(before);
  auto parameters = details;
  parameters.insert(parameters.end(), {{"content", content}, {"ifVersion", before.formal_version}});
  json_answer answer(send("POST", rollouts_path, std::move(parameters)));
  rollout_.id = static_cast<std::uint64_t>(answer.root()["id"].integer());
  return drive();
}

exit_status rollout_driver::resume() {
  take_over();
  require_good_start(read_listeners());
  if (rollout_.addresses.contains(all_addresses))
    out_ << "All clients already have the content. Those that have crashed since then are not "
            "noticed\n";
  else if (!rollout_.addresses.empty() && plan_.steps.front().is_for_all())
    plan_.steps.insert(plan_.steps.begin(), rollout_step{}); // among all, none would be missed
  return drive();
}

exit_status rollout_driver::stop(const std::string& reason) {
  take_over();
  return end(reason);
}

void rollout_driver::take_over() {
  auto open = read_rollout();
  if (!open)
    throw failure(plan_.name + " has no open rollout", exit_status::not_found);
  rollout_ = std::move(*open);
}

void rollout_driver::require_good_start(const listener_reading& before) {
  auto refuse = [](const std::string& why, exit_status status = exit_status::failed) {
    throw failure("nothing was changed: " + why, status);
  };
  if (!before.missing_node.empty())
    refuse("the listeners of all nodes are needed, but " + before.missing_node);
  if (before.formal_md5.empty())
    refuse(plan_.name + " has no published version to go back to", exit_status::not_found);
  if (!rollout_.addresses.empty())
    return; // clients already have the new content, so their problems must stop the rollout
  if (before.by_address.empty())
    refuse("no client listens to the published version of " + plan_.name);
  bool has_passed = host_.check(listed_addresses({std::string(all_addresses)}, before));
  if (host_.is_interrupted())
    refuse(by_interruption);
  if (!has_passed)
    refuse("the check already fails with the present content");
}

exit_status rollout_driver::drive() {
  out_ << "rollout " << rollout_.id << " of " << plan_.name
       << ". To go back, press Ctrl-C or use nacre rollouts stop\n"
       << std::flush;
  std::string why_stop;
  for (std::size_t i = 0; i < plan_.steps.size() && why_stop.empty(); ++i)
    why_stop = step_run(*this, i).run();
  return end(std::move(why_stop));
}

/// Requests name the rollout, so they can be repeated. If it has ended, only the history knows how.
exit_status rollout_driver::end(std::string why_stop) {
  auto name = "rollout " + std::to_string(rollout_.id);
  auto deadline = host_.now() + rollout_grace;
  std::optional<std::string> how;
  while (!how) {
    if (why_stop.empty() && host_.is_interrupted())
      why_stop = by_interruption;
    try {
      how = request_end(why_stop);
    } catch (const not_permitted&) {
      throw;
    } catch (const failure& x) {
      if (host_.now() >= deadline)
        throw failure(
          name + " may still be open: " + x.what()
          + (why_stop.empty()
               ? ". Use nacre rollouts continue once all nodes answer, or finish it in the console"
               : ". Use nacre rollouts stop, if necessary with another node"));
      host_.wait(reading_interval / 5, x.what());
    }
  }
  if (how->empty())
    throw failure(name + " has ended, but the history doesn't say how");
  return report(*how);
}

std::string rollout_driver::request_end(const std::string& why_stop) {
  try {
    why_stop.empty() ? send_step("finish") : send_step("stop", {{"reason", why_stop}});
    return std::string(why_stop.empty() ? rollout_end::finished : rollout_end::stopped);
  } catch (const state_conflict&) {
    return read_end();
  }
}

exit_status rollout_driver::report(std::string_view how) {
  if (how == rollout_end::finished) {
    out_ << "published: " << plan_.name << '\n';
    return exit_status::success;
  }
  out_ << (how == rollout_end::replaced ? "replaced by another change." : "stopped.")
       << restart_advice(rollout_.addresses) << '\n';
  return exit_status::unhealthy;
}

} // namespace nacre::cli
