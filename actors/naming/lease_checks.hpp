#pragma once

#include <array>
#include <cstddef>
#include <deque>
#include <vector>

#include "actors/tables/lease.hpp"

namespace nacre {

/// A timing wheel with the leases to check. A lease becomes due at most one `moment` late, and
/// early if its time is further ahead than the wheel reaches. Not thread-safe.
class lease_checks {
public:
  static constexpr milliseconds moment{32};

  void push(steady_time due, lease_ptr lease);

  bool empty() const { return in_wheel_ == 0 && due_.empty(); }

  /// Whether a lease is due at `now`.
  bool has_due(steady_time now);

  /// Removes and returns a lease that is due. Call it only after `has_due` has returned true.
  lease_ptr take();

private:
  /// The wheel reaches eight seconds ahead, which is longer than any check interval.
  static constexpr std::size_t moments = 256;

  std::array<std::vector<lease_ptr>, moments> wheel_;
  std::size_t in_wheel_ = 0;
  /// The moment whose leases become due next, and its end.
  std::size_t next_ = 0;
  steady_time next_ends_{};
  std::deque<lease_ptr> due_;
};

} // namespace nacre
