#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "http/server/peer_answer.hpp"
#include "protocol/verdict_obstacle.hpp"

namespace nacre {

/// The conclusions about one bridge, from the reports of all nodes. Pure, any thread.
class bridge_verdict {
public:
  /// By the name of the bridge. @param nodes the answers of `GET /nacre/admin/bridges`
  static std::map<std::string, bridge_verdict> of_all(const peer_answers& nodes);

  /// Adds what decides whether Nacos can be stopped.
  /// @param report the answer of `GET /nacre/admin/bridges/clients`
  void add_clients(const json_value& report);

  /// Those for a move, and after `add_clients` also those for stopping Nacos.
  const std::vector<verdict_obstacle>& obstacles() const { return obstacles_; }

  /// Only the administrator of Nacos can compare prompts, skills and AgentSpecs.
  static verdict_obstacle ai_not_compared();

  /// Whether an obstacle is about this configuration. @param key as `config_key::text` writes it
  bool reports(const std::string& key) const { return reported_configs_.contains(key); }

  /// Writes the fields, without braces.
  void write(json_writer& out) const;

private:
  void add_report(const std::string& node, const json_value& x);
  void add_services(const std::string& node, const json_value& x);
  void add_configs(const json_value& x);
  void conclude();
  std::optional<std::int64_t> age_ms() const;

  std::vector<verdict_obstacle> obstacles_;
  bool can_move_ = false;
  /// Nothing before `add_clients`.
  std::optional<bool> can_stop_;
  bool is_nacos_stopped_ = false;
  bool has_ai_resources_ = false;

  std::string name_;
  std::vector<std::string> servers_;
  std::string username_;
  bool is_paused_ = false;
  bool is_finished_ = false;
  /// Set if a node admits callers that Nacos refuses. Copying works nevertheless.
  std::string open_error_;
  std::string open_warning_;
  /// The node that compares the two sides.
  std::string leader_;
  std::int64_t from_nacos_ = 0;
  std::int64_t to_nacos_ = 0;
  /// Copies of instances that nacre has not taken over.
  std::int64_t only_in_nacos_ = 0;
  std::int64_t waiting_ = 0;
  std::int64_t delay_ms_ = 0;
  std::int64_t held_ = 0;
  std::int64_t held_configs_ = 0;
  std::vector<std::string> holding_nodes_;
  std::int64_t differences_ = 0;
  /// Differences that have not lasted long enough to count.
  std::int64_t unconfirmed_ = 0;
  std::optional<std::int64_t> equal_configs_;
  std::int64_t conflicts_ = 0;
  std::int64_t failed_configs_ = 0;
  std::set<std::string> reported_configs_;
  std::int64_t kept_configs_ = 0;
  /// The age of the last complete comparison of each kind.
  std::optional<std::int64_t> services_age_ms_;
  std::optional<std::int64_t> configs_age_ms_;
};

} // namespace nacre
