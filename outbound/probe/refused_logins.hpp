#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <tuple>

#include <boost/asio/ip/tcp.hpp>

#include "outbound/probe/deadline_list.hpp"

namespace nacre {

/// MySQL logins that nacre aborted because the server asked for the password itself.
///
/// MySQL counts aborted logins. After 100 in a row (`max_connect_errors`), it refuses all
/// connections from this node's address, until an administrator resets the count. Therefore, nacre
/// waits before it tries again, and doubles the wait each time. Pure, one thread.
class refused_logins {
public:
  /// Server, user and password. A check with a different user or password may start immediately.
  using login = std::tuple<boost::asio::ip::tcp::endpoint, std::string, std::string>;

  bool may_try(const login& x, moment now) const;

  void add(const login& x, moment now);

  /// Removes a login that has worked.
  void remove(const login& x) { refused_.erase(x); }

  std::size_t size() const { return refused_.size(); }

private:
  struct entry {
    std::chrono::seconds wait{0};
    moment next_try{};
  };

  /// Removes logins that were not tried again after their wait, such as those of removed instances.
  void remove_abandoned(moment now);

  std::map<login, entry> refused_;
  /// The number of entries at which `remove_abandoned` runs.
  std::size_t crowded_ = 64;
};

} // namespace nacre
