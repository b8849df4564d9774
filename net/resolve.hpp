#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include <boost/asio/ip/tcp.hpp>

namespace nacre {

using resolved_endpoints = boost::asio::ip::tcp::resolver::results_type;

/// Finds the endpoints of a host name or an address (IPv6 without brackets). Calls `done` later, on
/// the resolver's thread, also after the resolver's `cancel`. The resolver must exist until then.
///
/// For the first name, Asio creates a thread. If the system has none left, this lookup fails, and
/// the next one tries again.
void resolve(boost::asio::ip::tcp::resolver& resolver, const std::string& host, std::uint16_t port,
             std::function<void(boost::system::error_code, const resolved_endpoints&)> done);

/// The same, but waits for the result. The ports are 0.
std::pair<boost::system::error_code, resolved_endpoints> resolve_now(const std::string& host);

} // namespace nacre
