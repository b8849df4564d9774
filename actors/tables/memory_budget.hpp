#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>

#include "actors/base/gauge.hpp"
#include "actors/base/refusal_counter.hpp"

namespace nacre {

/// Limits the memory of the process. Other limits count items, which together could need too much
/// memory. Requests that add data ask first, and measure the resident memory unless that has just
/// been done. Heartbeats and data from other nodes are never refused. Thread-safe.
class memory_budget {
public:
  /// @param max bytes
  explicit memory_budget(std::size_t max) : max_(static_cast<std::int64_t>(max)) {}

  /// @param bytes currently resident
  void observe(std::size_t bytes) { used_ = static_cast<std::int64_t>(bytes); }

  /// Returns the resident bytes. Set it before other threads use the budget.
  std::size_t (*measure)() = nullptr;

  void update(steady_time now) {
    constexpr milliseconds interval{100};
    if (measure && now - measured_.load() >= interval && now - measured_.exchange(now) >= interval)
      observe(measure());
  }

  /// Whether new data may be added. Counts and logs refusals.
  bool admits(steady_time now) {
    update(now);
    if (!spent())
      return true;
    refusals_.add(now, "memory limit reached (" + std::to_string(max_) + " bytes)");
    return false;
  }

  bool spent() const { return used_ >= max_; }
  std::int64_t max() const { return max_; }
  /// Resident bytes and their peak.
  const gauge& used() const { return used_; }
  std::uint64_t refused() const { return refusals_.total(); }

private:
  const std::int64_t max_;
  gauge used_;
  std::atomic<steady_time> measured_{never};
  refusal_counter refusals_;
};

} // namespace nacre
