#pragma once

#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "protocol/time.hpp"

namespace nacre {

/// The addresses of the clients that a node with old data has just asked to move. Those that come
/// back know no other node. Thread-safe.
class handed_over_clients {
public:
  void add(const std::string& ip, steady_time now) {
    std::lock_guard guard(lock_);
    if (now - cleaned_ >= term) {
      cleaned_ = now;
      std::erase_if(asked_, [now](auto& x) { return now - x.second >= term; });
    }
    asked_[ip] = now;
  }

  bool contains(std::string_view ip, steady_time now) const {
    std::lock_guard guard(lock_);
    auto known = asked_.find(ip);
    return known != asked_.end() && now - known->second < term;
  }

private:
  /// The slowest SDK is back within this time.
  static constexpr milliseconds term{75'000};

  mutable std::mutex lock_;
  std::map<std::string, steady_time, std::less<>> asked_;
  steady_time cleaned_ = never;
};

} // namespace nacre
