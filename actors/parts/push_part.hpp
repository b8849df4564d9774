#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "actors/base/fetch_max.hpp"
#include "actors/base/gauge.hpp"
#include "actors/base/refusal_counter.hpp"
#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/duration_counter.hpp"
#include "actors/tables/udp_targets.hpp"

namespace nacre {

/// Sends datagrams to subscribers. Any thread, never blocks.
class datagram_sink {
public:
  virtual ~datagram_sink() = default;

  /// Errors are not reported: only an acknowledgement proves success.
  /// @param ip a numeric address
  virtual void send(const std::string& ip, std::uint16_t port,
                    std::shared_ptr<const std::string> datagram) = 0;
};

/// Changes of services on their way to subscribers.
struct push_part {
  explicit push_part(const push_options& options) : targets(options) {}

  udp_targets targets;
  /// Null in tests without a network.
  std::shared_ptr<datagram_sink> datagrams;

  cell<push_engine_actor> engine;
  cell<udp_push_actor> udp;
  cell<fuzzy_watch_actor> fuzzy_watch;

  gauge subscribers;
  /// The subscribers among them that use gRPC.
  gauge connection_subscribers;
  refusal_counter refused_subscribers;

  /// When `may_push` last refused a push, and the address of its client. Refused pushes are tried
  /// again and again.
  cell<std::pair<steady_time, std::string>> last_withheld;

  /// Services whose push is due later.
  std::atomic<std::int64_t> pending{0};
  std::atomic<std::uint64_t> sent{0};
  std::atomic<std::uint64_t> acked{0};
  std::atomic<std::uint64_t> failed{0};
  std::atomic<std::uint64_t> empty{0};
  std::atomic<std::int64_t> cost_ms_total{0};
  std::atomic<std::int64_t> cost_ms_max{-1};
  /// How long pushes took, like `cost_ms_total`. Never reset.
  duration_counter times;

  /// Counts an acknowledged push. @param changed_at when the change happened that it reported
  void count_acked(steady_time changed_at, steady_time now) {
    auto cost = now - changed_at;
    times.add(cost, now);
    ++acked;
    cost_ms_total += to_ms(cost);
    fetch_max(cost_ms_max, to_ms(cost));
  }

  /// Number of the last datagram. Kept here because a restarted push actor must not reuse numbers.
  std::atomic<std::int64_t> last_packet_ref_time{0};
  /// Number of the last request to a gRPC client, counted over all connections.
  std::atomic<std::uint64_t> last_request_id{0};
};

} // namespace nacre
