#pragma once

#include <atomic>
#include <memory>
#include <unordered_set>

#include "actors/runtime/cell.hpp"
#include "actors/runtime/clocks.hpp"
#include "protocol/model/service_key.hpp"

namespace nacre {

using service_set = std::unordered_set<service_ref, service_ref_hash, service_ref_equal>;

/// The time in which clients return after a start. Once the actors run, only the root actor writes
/// it, except for `has_founded`.
struct warm_up_part {
  /// The data folder is from an earlier run. Set before the actors start.
  bool is_restart = false;
  /// This run has founded an empty cluster, alone or with others. Set by the `store`.
  std::atomic<bool> has_founded{false};
  /// Since when the node accepts registrations.
  std::atomic<steady_time> began{never};
  /// The node has had the instances of all clients at least once.
  std::atomic<bool> is_over{false};
  /// The services that had ephemeral instances before this start. Null once the warm-up is over,
  /// and if they are unknown.
  cell<std::shared_ptr<const service_set>> remembered;
};

} // namespace nacre
