#pragma once

#include <algorithm>
#include <chrono>
#include <deque>
#include <mutex>
#include <string>

#include "protocol/time.hpp"

namespace nacre {

/// The last connections of providers that a proxy or NAT has closed. Thread-safe.
class recent_closes {
public:
  /// A proxy that stops closes its connections at most this far apart.
  static constexpr milliseconds together{100};

  struct entry {
    std::string peer_ip;
    /// Without the port, because one process may have a connection for each of its ports.
    std::string instance_ip;
    steady_time at;
  };

  void add(entry x) {
    std::lock_guard guard(lock_);
    entries_.push_back(std::move(x));
    if (entries_.size() > entries_max)
      entries_.pop_front();
  }

  /// Whether the same peer has closed the connection of another address together with `x`.
  bool has_other(const entry& x) const {
    std::lock_guard guard(lock_);
    return std::ranges::any_of(entries_, [&](const entry& y) {
      return std::chrono::abs(y.at - x.at) <= together && y.peer_ip == x.peer_ip
             && y.instance_ip != x.instance_ip;
    });
  }

private:
  static constexpr std::size_t entries_max = 64;

  mutable std::mutex lock_;
  std::deque<entry> entries_;
};

} // namespace nacre
