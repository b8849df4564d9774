#pragma once

#include <algorithm>
#include <utility>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// The pause after reading a list of Nacos: longer if Nacos needs long for it, within limits. One
/// slow answer has no effect, as it may have waited for a login or a garbage collection.
class reading_pause {
public:
  constexpr reading_pause(milliseconds shortest, milliseconds longest)
    : shortest_(shortest), longest_(longest) {}

  milliseconds after(milliseconds took) {
    auto usual = std::min(std::exchange(last_, took), took);
    return std::clamp<milliseconds>(factor * usual, shortest_, longest_);
  }

private:
  static constexpr int factor = 200;

  milliseconds shortest_;
  milliseconds longest_;
  milliseconds last_{0};
};

} // namespace nacre
