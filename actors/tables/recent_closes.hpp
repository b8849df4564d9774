#pragma once

#include <atomic>
#include <deque>
#include <memory>
#include <mutex>
#include <string>

#include "protocol/time.hpp"

namespace nacre {

/// The last connections of providers that a proxy or NAT has closed. Thread-safe.
class recent_closes {
public:
  struct entry {
    const std::string peer_ip;
    /// Without the port, because one process may have a connection for each of its ports.
    const std::string instance_ip;
    const steady_time at;
    /// The same peer has closed the connection of another address together with this one.
    std::atomic<bool> is_joint{false};
  };

  std::shared_ptr<const entry> add(std::string peer_ip, std::string instance_ip, steady_time now) {
    auto x = std::make_shared<entry>(std::move(peer_ip), std::move(instance_ip), now);
    std::lock_guard guard(lock_);
    for (auto& y : entries_)
      if (now - y->at <= together && y->peer_ip == x->peer_ip && y->instance_ip != x->instance_ip)
        x->is_joint = y->is_joint = true;
    if (entries_.size() == entries_max)
      entries_.pop_front();
    return entries_.emplace_back(std::move(x));
  }

private:
  /// A proxy that stops closes its connections at most this far apart.
  static constexpr milliseconds together{100};
  static constexpr std::size_t entries_max = 64;

  std::mutex lock_;
  std::deque<std::shared_ptr<entry>> entries_;
};

} // namespace nacre
