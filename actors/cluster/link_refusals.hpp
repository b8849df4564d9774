#pragma once

#include <algorithm>
#include <mutex>
#include <string>
#include <vector>

#include "actors/cluster/peer_network.hpp"
#include "actors/runtime/clocks.hpp"

namespace nacre {

/// A link that this node refused.
struct link_refused {
  /// The address that the dialer gave, without proof.
  std::string claimed;
  std::string ip;
  std::string why;
  link_refusal_kind kind = link_refusal_kind::settings;
  steady_time at{};
};

/// The links that this node refused last, for operators. Contains one per address and reason. Any
/// thread.
class link_refusals {
public:
  static constexpr std::size_t max = 16;

  void add(link_refused x) {
    std::lock_guard guard(lock_);
    std::erase_if(
      all_, [&](auto& y) { return y.claimed == x.claimed && y.ip == x.ip && y.why == x.why; });
    if (all_.size() >= max)
      all_.erase(all_.begin());
    all_.push_back(std::move(x));
  }

  std::vector<link_refused> all() const {
    std::lock_guard guard(lock_);
    return all_;
  }

private:
  mutable std::mutex lock_;
  /// Oldest first.
  std::vector<link_refused> all_;
};

} // namespace nacre
