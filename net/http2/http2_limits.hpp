#pragma once

#include <cstddef>
#include <cstdint>

#include "protocol/log_limiter.hpp"
#include "protocol/port_counters.hpp"

namespace nacre {

/// Limits of the connections of one port, or of those that this node opens.
struct http2_limits {
  /// Concurrent calls of one connection.
  std::uint32_t streams_max = 1'000;
  /// Size of a received message, also after decompression.
  std::size_t message_bytes_max = 10 * 1024 * 1024;
  /// Size of the headers of one call.
  std::size_t header_bytes_max = 16 * 1024;
  /// Whether clients that accept gzip get compressed messages.
  bool compresses = true;

  // Bytes kept of incomplete messages:

  /// Per connection of a registered client or a node.
  std::size_t partial_bytes_max = 32 * 1024 * 1024;
  /// Per other connection.
  std::size_t stranger_partial_bytes_max = 4 * 1024 * 1024;

  /// Time until the peer must have started to speak HTTP/2, including the TLS handshake.
  milliseconds handshake_timeout{5'000};
  /// Time for the rest of a message, and for the request of a unary call.
  milliseconds message_timeout{60'000};
  /// A connection that is not registered is closed after this time without a call.
  milliseconds stranger_idle{60'000};
  /// A ping is sent after this time without data from the peer.
  milliseconds keepalive_time{7'200'000};
  /// The connection is closed if the answer to a ping takes longer.
  milliseconds keepalive_timeout{20'000};
};

/// Shared by all connections of one port.
struct http2_common {
  /// @param counted must outlive this object
  http2_common(const http2_limits& bounds, port_counters& counted)
    : limits(bounds), counters(counted) {}

  const http2_limits limits;
  port_counters& counters;
  /// Limits how often the faults of peers are logged.
  log_limiter faults;
};

} // namespace nacre
