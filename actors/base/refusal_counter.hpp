#pragma once

#include <atomic>
#include <cstdint>
#include <string_view>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Refusals at one limit: counts them, and logs at most one warning a minute, so that refused
/// clients can't fill the disk. Any thread.
class refusal_counter {
public:
  static constexpr milliseconds log_interval{60'000};

  /// Counts a refusal.
  /// @param why for the log; names the limit and its value, for example "service limit reached (5)"
  void add(steady_time now, std::string_view why);

  /// Since the start of the node.
  std::uint64_t total() const { return total_; }

private:
  std::atomic<std::uint64_t> total_{0};
  std::atomic<steady_time> logged_at_{never};
};

} // namespace nacre
