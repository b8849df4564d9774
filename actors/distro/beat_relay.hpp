#pragma once

#include "actors/cluster/cluster_context.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of `beat_relay`. The node that receives a heartbeat answers it, even if another node is
/// responsible for the client. This actor forwards such heartbeats to the responsible nodes, many
/// in one message. It sends each client's first heartbeat of a round to all nodes.
struct beat_relay_state : actor_state {
  static constexpr const char* name = "beat-relay";

  explicit beat_relay_state(beat_relay_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);
  void on(const beats_waiting& msg);
  void on(const cluster_changed& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  void relay_soon();

  beat_relay_actor::pointer self;
  node_context_ptr context;
  std::uint64_t passed_on = 0;
  alarm timer;
  steady_time relayed{};
  steady_time round_began = never;
};

beat_relay_actor::behavior_type
beat_relay(beat_relay_actor::stateful_pointer<beat_relay_state> self, node_context_ptr context,
           start_info_ptr origin);

/// Renews the leases of clients whose heartbeats a peer forwarded. If other nodes need them too,
/// they are forwarded once more, but only once. Any thread.
void take_renewals(node_context& context, cluster_peer& from, const renewals& msg,
                   milliseconds age);

} // namespace nacre
