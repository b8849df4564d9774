#pragma once

#include <atomic>

#include "actors/base/gauge.hpp"
#include "actors/base/refusal_counter.hpp"
#include "actors/connection_table.hpp"
#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/handed_over_clients.hpp"
#include "actors/tables/recent_closes.hpp"
#include "protocol/port_counters.hpp"

namespace nacre {

/// Connections of clients, and the ports that accept them.
struct connection_part {
  /// gRPC clients.
  connection_table table;

  cell<connection_registry_actor> registry;
  cell<connection_balancer_actor> balancer;

  handed_over_clients handed_over;
  recent_closes closes;
  /// When a client with subscriptions last left for another node.
  std::atomic<steady_time> subscriber_moved_at{never};

  gauge http;
  /// The gRPC port for SDKs.
  port_counters grpc_port;
  /// The port for other nodes.
  port_counters cluster_port;
  certificate_state http_certificate;
  /// The HTTP port can't accept connections because the process has no file descriptors left.
  std::atomic<bool> descriptors_scarce{false};

  struct {
    refusal_counter http;
    refusal_counter http_per_address;
    refusal_counter grpc;
    refusal_counter grpc_per_address;
  } refused;
};

} // namespace nacre
