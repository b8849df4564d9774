#pragma once

#include <map>
#include <optional>
#include <tuple>

#include "actors/node_context.hpp"
#include "actors/push/udp_push_table.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `udp_push`: sends datagrams to 1.x clients and waits for their acknowledgements.
struct udp_push_state : actor_state {
  static constexpr const char* name = "udp-push";

  explicit udp_push_state(udp_push_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const udp_push_task& msg);
  void on(const udp_ack& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  void start_push(const udp_push_task& task, steady_time now);
  void send(const udp_push_task& task, const std::shared_ptr<const std::string>& datagram);
  /// Drops a datagram that may be outdated. The `push_engine` sends a new one later.
  void hand_back(const udp_push_task& task);
  /// Keeps `task` until its address is known to belong to a client, or may get another datagram.
  void hold(const udp_push_task& task, steady_time now);
  /// Whether `ack` answers the probe of a push that is being held.
  bool is_probed(const udp_ack& ack) const;
  /// Sends the held pushes that may be sent now: all of them, or those of one address.
  void release(steady_time now);
  void release_to(const std::string& ip, steady_time now);
  /// @returns whether `task` is no longer held: it was sent, or has waited too long
  bool is_released(const udp_push_task& task, steady_time now);
  void arm();

  using channel_key = std::tuple<std::string, std::uint16_t, service_ref, std::string>;

  udp_push_actor::pointer self;
  node_context_ptr context;
  std::optional<udp_push_table> table;
  /// The newest held push of each subscription.
  std::map<channel_key, udp_push_task> held;
  alarm timer;
};

/// After a failure, the new actor has the current lists sent to all subscribers again.
udp_push_actor::behavior_type udp_push(udp_push_actor::stateful_pointer<udp_push_state> self,
                                       node_context_ptr context, start_info_ptr origin);

} // namespace nacre
