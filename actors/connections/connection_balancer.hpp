#pragma once

#include <optional>
#include <vector>

#include "actors/connections/client_shares.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `connection_balancer`: asks gRPC clients to move to other nodes (Nacos
/// `NacosServerLoaderService`). It asks some of them at a time, so that the other nodes are not
/// flooded.
struct connection_balancer_state : actor_state {
  static constexpr const char* name = "connection-balancer";

  explicit connection_balancer_state(connection_balancer_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const rebalance_clients& msg);
  void on(const caf::tick_atom& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// Clients that are still to be moved to nodes with fewer.
  struct round {
    std::size_t left = 0;
    std::size_t per_tick = 0;
    milliseconds interval{0};
  };

  void drain(steady_time now);
  /// Whether no other node has been ready for a while.
  bool is_alone(steady_time now);
  void hand_over_leadership(steady_time now);
  void rebalance(steady_time now);
  /// Starts a round some time after a node was added or restarted.
  void rebalance_when_settled(steady_time now);
  void start_round(const round& next);
  /// Asks up to `count` clients to move, those that are connected longest first.
  /// @param is_chosen null for all
  /// @returns those that it has asked
  std::vector<connection_ptr> move_clients(std::size_t count, steady_time now,
                                           bool (*is_chosen)(const connection&) = nullptr);
  /// While this node serves no configurations, it moves the clients that need them. If that will
  /// last, it also asks all others once.
  void hand_over_clients(steady_time now);

  connection_balancer_actor::pointer self;
  node_context_ptr context;
  /// How many clients to ask at a time while the node is drained. 0 if it isn't.
  std::size_t drained_per_tick = 0;
  steady_time leadership_handed_over = never;
  /// When another node was last ready to take clients.
  steady_time last_company = never;
  std::optional<round> rebalancing;
  /// The nodes that took clients at the last look, and when that changed.
  std::vector<node_load> known;
  steady_time changed_at{};
  /// Whether clients were spread since then, if that was worth it.
  bool is_settled = false;
};

/// Has all nodes with clearly more clients than the average move some of them. Any thread.
void rebalance_cluster(const node_context& context, std::uint32_t tolerance_percent);

connection_balancer_actor::behavior_type
connection_balancer(connection_balancer_actor::stateful_pointer<connection_balancer_state> self,
                    node_context_ptr context, start_info_ptr origin);

} // namespace nacre
