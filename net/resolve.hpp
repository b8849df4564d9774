#pragma once

#include <functional>
#include <string>
#include <vector>

#include <boost/asio/ip/address.hpp>
#include <boost/asio/steady_timer.hpp>

namespace nacre {

struct resolved_host {
  /// In the order in which they should be tried.
  std::vector<boost::asio::ip::address> addresses = {};
  /// Why there are none.
  std::string problem = {};
};

/// Finds the addresses of a host name or an address (IPv6 without brackets). Calls `done` later, on
/// the thread of `timer`, which must exist until then.
///
/// Nothing can interrupt a lookup, so each name has a thread that nobody waits for, even at exit.
void resolve(boost::asio::steady_timer& timer, const std::string& host,
             std::function<void(const resolved_host&)> done);

/// Prevents the call of `done`. The timer's `cancel` would fail if it has just expired.
inline void give_up_lookup(boost::asio::steady_timer& timer) { timer.expires_at({}); }

} // namespace nacre
