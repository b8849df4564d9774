#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace nacre {

enum class connect_failure : std::uint8_t {
  other,
  /// DNS gave no address.
  unresolved,
  /// Nothing listens on the port. No address was silent.
  refused,
};

struct connect_result {
  boost::asio::ip::tcp::socket socket;
  /// When the timeout ends, for the steps that follow.
  std::chrono::steady_clock::time_point deadline = {};
  /// The step that failed, and why. Empty if the socket is connected.
  std::string problem = {};
  connect_failure failure = connect_failure::other;
};

/// Connects to a host name or an address (IPv6 without brackets). If one address of a name is slow,
/// the next one is tried beside it. Calls `done` later, once, on the thread of `io`, unless `io`
/// stops earlier.
/// @param timeout for each address. It excludes the lookup, which the C library bounds
void connect_to_host(boost::asio::io_context& io, const std::string& host, std::uint16_t port,
                     std::chrono::milliseconds timeout, std::function<void(connect_result)> done);

} // namespace nacre
