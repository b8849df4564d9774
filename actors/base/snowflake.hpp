#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "actors/runtime/clocks.hpp"

namespace nacre {

/// Creates instance ids for `preserved.instance.id.generator=snowflake`: milliseconds since Nacos'
/// own epoch, 10 bits for the worker, and a sequence number of 12 bits (Nacos
/// `SnowFlowerIdGenerator`). Ids always increase, even if the wall clock is set back. One per node.
/// Thread-safe.
class snowflake_ids {
public:
  /// @param worker only the low 10 bits are used
  explicit snowflake_ids(std::uint32_t worker = 0) : worker_(worker & 0x3FFu) {}

  std::uint64_t next(wall_time now);

  void set_worker(std::uint32_t worker) { worker_ = worker & 0x3FFu; }

private:
  std::atomic<std::uint32_t> worker_;
  /// Time and sequence number together, so that one atomic operation changes both.
  std::atomic<std::uint64_t> last_{0};
};

/// The worker number of the node `self` (`host:port`). All nodes must pass `members` in the same
/// order. Then up to 1,024 nodes get different numbers. A node's number follows from its address,
/// so it stays the same when members are added, except if one before it in the list gets that
/// number.
std::uint32_t snowflake_worker(std::string_view self, const std::vector<std::string>& members);

} // namespace nacre
