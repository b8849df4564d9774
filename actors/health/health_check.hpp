#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/base/local_fault_detector.hpp"
#include "actors/health/probe_table.hpp"
#include "actors/health/second_opinion.hpp"
#include "actors/health/target_policy.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `health_check`. Checks the persistent instances that this node is responsible for, and
/// proposes each change of their health to the cluster (Nacos `HealthCheckTaskV2`,
/// `PersistentHealthStatusSynchronizer`). If the actor fails, its successor asks the `store` to
/// send all instances again.
struct health_check_state : actor_state {
  static constexpr const char* name = "health-check";
  /// When a node joins or leaves the cluster, this actor recalculates who is responsible for each
  /// instance. On a shared thread, that would delay other actors.
  static constexpr bool has_own_thread = true;

  explicit health_check_state(health_check_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const instance_shown& msg);
  void on(const instance_taken& msg);
  void on(const cluster_changed& msg);
  void on(targets_probed& msg);
  void on(second_opinion_wanted& msg);
  void on(const second_opinion& msg);
  void on(const describe_health& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  using entry = probe_table::entry;

  bool is_ours(const client_id& client) const;
  void show_unresolved();
  void arm();
  bool is_enabled(const service_ref& service) const;
  bool is_isolated() const;
  /// @returns what to send to the prober; nothing if the target can't be probed, and then `why`
  std::optional<probe_order> order_for(const entry& x, const std::vector<std::string>& own_nodes,
                                       complaint& why);
  void probe(std::vector<probe_order> orders);
  void count_check(health_checker::kind type);
  void set_address(entry& x, probe_answer answer);
  void judge(entry& x, const probe_answer& answer);
  void propose_health(const entry& x, bool healthy);
  /// Whether so many targets fail at once that this node is probably at fault.
  bool suspects_local_fault();
  /// Asks another node to probe some of the failing targets.
  void ask_another();
  void answer_peer(const opinion_requests::request& x);
  std::vector<std::string> nodes() const;
  void write(json_writer& out, const entry& x) const;

  health_check_actor::pointer self;
  node_context_ptr context;
  std::optional<target_policy> policy;
  std::optional<probe_table> targets;
  std::uint64_t last_probe = 0;
  alarm timer;
  std::optional<local_fault_detector> suspicion;
  steady_time asked_another = never;
  std::size_t next_to_ask = 0;
  opinion_requests requests;
};

health_check_actor::behavior_type
health_check(health_check_actor::stateful_pointer<health_check_state> self,
             node_context_ptr context, start_info_ptr origin);

} // namespace nacre
