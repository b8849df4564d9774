#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <unordered_map>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Finds the first of many equal events. SDKs repeat a refused request every few seconds forever,
/// which is worth one line in a log. Any thread.
class repetition_filter {
public:
  /// If more events are repeated at the same time, the others don't count as new.
  static constexpr std::size_t known_max = 1'000;

  /// @param forgotten_after after a pause this long, an event is new again
  explicit repetition_filter(milliseconds forgotten_after) : forgotten_after_(forgotten_after) {}

  /// @param event a `keyed_hash` of its texts
  bool is_new(std::uint64_t event, steady_time now);

private:
  const milliseconds forgotten_after_;
  std::mutex lock_;
  /// The last time of each event.
  std::unordered_map<std::uint64_t, steady_time> last_;
};

} // namespace nacre
