#pragma once

#include <algorithm>
#include <cstdint>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Limits the requests to a Nacos cluster, so that the exchange never overloads it. Slows down if
/// Nacos does. Has no clock.
class request_budget {
public:
  /// @param nodes the nacre nodes that share the limit
  explicit request_budget(std::size_t nodes) { share(nodes); }

  void share(std::size_t nodes) {
    max_ = per_second_max / static_cast<double>(std::max<std::size_t>(nodes, 1));
    rate_ = std::min(rate_, max_);
  }

  /// Whether a request may be sent now.
  bool has_room(steady_time now) {
    auto passed = std::chrono::duration<double>(now - filled_).count();
    filled_ = now;
    rate_ = std::min(max_, rate_ + recovery_per_second * std::min(passed, 1.0));
    tokens_ = std::min(rate_ * burst_seconds, tokens_ + rate_ * std::min(passed, 1.0));
    return tokens_ >= 1;
  }
  /// Counts a request that is sent.
  void spend() {
    --tokens_;
    ++requests_;
  }

  /// Call this for each answer. @param is_overloaded Nacos has refused the request for this reason
  void note_answer(milliseconds took, bool is_overloaded, steady_time now) {
    if ((took <= slow && !is_overloaded) || now - slowed_ < milliseconds(1'000))
      return;
    slowed_ = now;
    rate_ = std::max(rate_ / 2, 1.0);
  }

  double rate() const { return rate_; }
  /// The number of requests since the start.
  std::uint64_t requests() const { return requests_; }

private:
  static constexpr double per_second_max = 200;
  static constexpr double recovery_per_second = 10;
  static constexpr double burst_seconds = 0.5;
  static constexpr milliseconds slow{500};

  double max_ = per_second_max;
  double rate_ = per_second_max;
  double tokens_ = 1;
  std::uint64_t requests_ = 0;
  steady_time filled_{};
  steady_time slowed_ = never;
};

} // namespace nacre
