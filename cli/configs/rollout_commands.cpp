// The commands for rollouts of configurations.
#include <chrono>
#include <csignal>
#include <iostream>

#include "cli/command_table.hpp"
#include "cli/configs/check_process.hpp"
#include "cli/configs/config_arguments.hpp"
#include "cli/configs/encrypted_config.hpp"
#include "cli/configs/rollout_driver.hpp"
#include "cli/progress.hpp"
#include "cli/read_content.hpp"
#include "cli/units.hpp"
#include "config/config_error.hpp"
#include "config/visible_text.hpp"
#include "protocol/parse_span.hpp"
#include "protocol/text/text.hpp"

namespace nacre::cli {

namespace {

volatile std::sig_atomic_t has_stop_signal = 0;

/// Lets signals stop the rollout, instead of leaving it at its step.
void catch_stop_signals() {
  auto note = [](int) { has_stop_signal = 1; };
  for (int signal : {SIGINT, SIGTERM, SIGHUP})
    if (std::signal(signal, note) == SIG_IGN && signal == SIGHUP)
      std::signal(signal, SIG_IGN); // nohup
  std::signal(SIGPIPE, SIG_IGN);
}

class local_rollout_host final : public rollout_host {
public:
  explicit local_rollout_host(call& c) : call_(c) {}

  std::string send(const std::string& method, const std::string& path,
                   const fields& parameters) override {
    return method == "GET" ? call_.node().get(path, parameters)
                           : call_.node().send(method, path, parameters);
  }

  milliseconds now() override {
    return std::chrono::floor<milliseconds>(std::chrono::steady_clock::now().time_since_epoch());
  }

  void wait(milliseconds time, const std::string& status) override {
    constexpr milliseconds part{100};
    progress shown(status);
    bool was_interrupted = is_interrupted();
    for (auto end = now() + time; now() < end && is_interrupted() == was_interrupted;)
      shown.wait(part);
  }

  bool is_interrupted() override { return has_stop_signal != 0; }

  bool check(const address_set& addresses) override {
    constexpr milliseconds timeout{30'000};
    if (call_.has("--no-check"))
      return true;
    auto result = run_check_process(
      call_["--check"], "NACRE_ADDRESSES=" + address_list(addresses, " "),
      [this, deadline = now() + timeout] { return is_interrupted() || now() >= deadline; });
    if (!result.problem.empty() && !is_interrupted()) {
      std::cerr << "the check " << result.problem << '\n';
      for (auto line : split(trim(result.output), '\n'))
        std::cerr << "  " << with_visible_characters(line) << '\n';
    }
    return result.problem.empty();
  }

private:
  call& call_;
};

/// The configuration, which must be complete: a part that is missing would match all rollouts.
rollout_plan plan_without_steps(const call& c) {
  auto key = config_of(c);
  for (const auto& [name, value] : key)
    if (is_blank(value))
      throw failure(in_quotes(c["CONFIG"]) + " doesn't name a configuration",
                    exit_status::wrong_usage);
  return {std::move(key), printable(c["CONFIG"]), {}, {}};
}

rollout_plan plan_with_steps(const call& c) {
  auto refuse = [](const std::string& why) { return failure(why, exit_status::wrong_usage); };
  // An unset shell variable must not pass for a check that always succeeds.
  if (c.has("--no-check") ? c.has("--check") : is_blank(c["--check"]))
    throw refuse("pass either --check COMMAND, which must fail if applications are unhealthy, or "
                 "--no-check, which only notices those that stop listening");
  auto steps = parse_steps(c.has("--steps") ? c["--steps"] : "1,25%,100%");
  if (!steps)
    throw refuse("--steps can't be " + in_quotes(c["--steps"]) + ", expected up to "
                 + std::to_string(rollout_addresses_max)
                 + " addresses or a percentage for each step, as in 1,25%,100%");
  auto wait = parse_span(c.has("--wait") ? c["--wait"] : "2m");
  if (!wait)
    throw refuse("--wait can't be " + in_quotes(c["--wait"])
                 + ", expected a duration such as 30s or 5m");
  auto plan = plan_without_steps(c);
  plan.steps = std::move(*steps);
  plan.wait = *wait;
  return plan;
}

void start_rollout(call& c) {
  auto plan = plan_with_steps(c);
  auto content = read_text(c["FILE"]);
  if (is_blank(content))
    throw failure("the content is empty, so nothing was changed");
  refuse_to_replace_encrypted(c);
  fields details;
  add_publish_options(c, details);
  local_rollout_host host(c);
  catch_stop_signals();
  c.status = rollout_driver(host, std::move(plan), c.out).start(content, details);
}

void continue_rollout(call& c) {
  auto plan = plan_with_steps(c);
  local_rollout_host host(c);
  catch_stop_signals();
  c.status = rollout_driver(host, std::move(plan), c.out).resume();
}

void stop_open_rollout(call& c) {
  local_rollout_host host(c);
  auto reason = is_blank(c["--reason"]) ? "stopped" : c["--reason"];
  if (rollout_driver(host, plan_without_steps(c), c.out).stop(reason) == exit_status::success)
    throw failure("the rollout had just finished. To go back, use nacre configs undo");
}

void list_open_rollouts(call& c) {
  auto json =
    c.node().get(rollouts_path, {{"namespaceId", c["--namespace"]}, {"groupName", c["--group"]}});
  json_answer answer(json);
  text_table rows({"CONFIG", "NAMESPACE", "ROLLOUT", "STARTED", "AUTHOR", "ADDRESSES", "MESSAGE"});
  for (const auto& x : answer.root()["rollouts"].elements()) {
    auto addresses = x["addresses"].elements();
    bool is_for_all = !addresses.empty() && addresses.front().string() == all_addresses;
    rows.add({grouped_name(x["groupName"], x["dataId"]), cell(x["namespaceId"]), cell(x["id"]),
              time_text(x["startedAt"].integer()), cell(x["author"]),
              is_for_all ? "all" : std::to_string(addresses.size()), cell(x["message"])});
  }
  if (rows.size() == 0)
    c.require_namespace();
  c.show(json, rows);
}

} // namespace

void add_rollout_commands(command_table& table) {
  constexpr auto subject = "Configurations";
  const std::vector<option> driving{
    {"--check", "COMMAND",
     "A shell command that fails if the applications at $NACRE_ADDRESSES are unhealthy."},
    {"--no-check", "", "Only notice applications that stop listening."},
    {"--steps", "STEPS", "Numbers or percentages of addresses. Default: 1,25%,100%."},
    {"--wait", "TIME", "How long each step must go well. Default: 2m."}};
  auto starting = driving;
  starting.insert(
    starting.end(),
    {type_option(), {"--message", "TEXT", "A change message for the history."}, force_option()});
  table.push_back({.subject = subject,
                   .name = "rollouts list",
                   .help = "Lists the open rollouts. Without --namespace, those of all namespaces.",
                   .run = list_open_rollouts});
  table.push_back({.subject = subject,
                   .name = "rollouts start",
                   .help = "Publishes a content in steps, and goes back if a check fails. Exits "
                           "with status 10 if the rollout was stopped or replaced.",
                   .arguments = {config_argument(), content_argument()},
                   .options = std::move(starting),
                   .run = start_rollout});
  table.push_back({.subject = subject,
                   .name = "rollouts continue",
                   .help = "Leads an approved or abandoned rollout through its remaining steps.",
                   .arguments = {config_argument()},
                   .options = driving,
                   .run = continue_rollout});
  table.push_back({.subject = subject,
                   .name = "rollouts stop",
                   .help = "Stops a rollout, so that its clients get the published content again.",
                   .arguments = {config_argument()},
                   .options = {{"--reason", "TEXT", "A message for the history."}},
                   .run = stop_open_rollout});
}

} // namespace nacre::cli
