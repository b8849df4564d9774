#pragma once

#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "cli/configs/rollout_listeners.hpp"
#include "cli/node_client.hpp"
#include "protocol/time.hpp"

namespace nacre::cli {

inline constexpr auto rollouts_path = "/nacre/admin/rollouts";

/// The node, the time and the operator's check. Simulations replace them.
class rollout_host {
public:
  virtual ~rollout_host() = default;

  /// Like `node_client::send`.
  virtual std::string send(const std::string& method, const std::string& path,
                           const fields& parameters) = 0;
  virtual milliseconds now() = 0;
  /// @param status what the command is waiting for
  virtual void wait(milliseconds time, const std::string& status) = 0;
  /// Whether the user wants the command to end.
  virtual bool is_interrupted() = 0;
  /// Whether the operator's check succeeds for these addresses.
  virtual bool check(const address_set& addresses) = 0;
};

struct rollout_plan {
  /// `namespaceId`, `groupName` and `dataId`.
  fields key;
  /// The configuration as the user has named it.
  std::string name;
  std::vector<rollout_step> steps;
  /// How long each step must go well.
  milliseconds wait;
};

/// Leads one rollout to its end. The public functions return `success` if its content was
/// published, and `unhealthy` if it was stopped or replaced. They throw `failure` if they have not
/// begun, or if the end is unknown.
class rollout_driver {
public:
  rollout_driver(rollout_host& host, rollout_plan plan, std::ostream& out)
    : host_(host), plan_(std::move(plan)), out_(out) {}

  /// @param details further parameters of the start
  exit_status start(const std::string& content, const fields& details);
  /// Takes over the open rollout.
  exit_status resume();
  /// Stops the open rollout.
  exit_status stop(const std::string& reason);

private:
  struct open_rollout {
    std::uint64_t id;
    address_set addresses;
  };
  class step_run;

  std::string send(const std::string& method, const std::string& path, fields parameters = {});
  std::string send_step(const std::string& step, fields parameters = {});
  std::optional<open_rollout> read_rollout();
  listener_reading read_listeners();
  /// How the history says that the rollout has ended. Empty if it doesn't.
  std::string read_end();

  void take_over();
  void require_good_start(const listener_reading& before);
  exit_status drive();
  /// @param why_stop empty to finish the rollout
  exit_status end(std::string why_stop);
  /// @returns how the rollout has ended, like `read_end`
  std::string request_end(const std::string& why_stop);
  exit_status report(std::string_view how);

  rollout_host& host_;
  rollout_plan plan_;
  std::ostream& out_;
  open_rollout rollout_{};
  /// The last reading that all nodes have answered.
  std::optional<listener_reading> complete_reading_;
  /// The addresses with which the last step has passed.
  address_set passed_;
};

} // namespace nacre::cli
