#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <unordered_map>
#include <vector>

#include "actors/messages/push.hpp"

namespace nacre {

/// Datagrams that were sent but not acknowledged yet. Knows neither sockets nor the clock. The
/// newest list wins: if a subscriber has not acknowledged an older list, only the newer one is sent
/// again.
class udp_push_table {
public:
  udp_push_table(milliseconds ack_timeout, unsigned retransmits, std::size_t pending_max)
    : ack_timeout_(ack_timeout), retransmits_(retransmits), pending_max_(pending_max) {}

  /// Starts to wait for the acknowledgement of `task`.
  /// @returns whether it may be sent: false if the subscriber was already sent a newer list
  bool add(const udp_push_task& task, steady_time now);

  /// Stops repeating the datagram that `task` would replace.
  void cancel_older(const udp_push_task& task);

  /// Removes the task that `ack` belongs to. Late, repeated and forged ones belong to none.
  std::optional<udp_push_task> take(const udp_ack& ack);

  struct overdue {
    /// To be sent again.
    std::vector<udp_push_task> again;
    /// Given up: sent as often as allowed, or replaced by newer ones at the limit.
    std::vector<udp_push_task> failed;
  };
  overdue take_overdue(steady_time now);

  /// Stops waiting for any acknowledgement.
  std::vector<udp_push_task> take_all();

  std::size_t pending() const { return pending_.size(); }

private:
  /// Address and number of the datagram, which its acknowledgement repeats.
  using packet_key = std::tuple<std::string, std::uint16_t, std::int64_t>;
  /// Subscriber, service and selection: a newer push replaces an older one with the same key.
  using channel_key = std::tuple<client_id, service_ref, std::string>;

  struct waiting {
    udp_push_task task;
    channel_key channel;
    unsigned sent = 1;
  };

  void forget(std::map<packet_key, waiting>::iterator i);

  milliseconds ack_timeout_;
  unsigned retransmits_;
  std::size_t pending_max_;
  std::map<packet_key, waiting> pending_;
  std::map<channel_key, packet_key> newest_;
  /// Sorted by time. Entries of acknowledged datagrams remain until their time has come.
  std::multimap<steady_time, packet_key> due_;
};

} // namespace nacre
