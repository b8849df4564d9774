#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace nacre {

/// The state of the Raft group as this node knows it. Immutable, published by the `store` actor for
/// all threads.
struct store_view {
  /// Identifies the group. 0 until this node has joined one.
  std::uint64_t group = 0;
  std::uint64_t term = 0;
  /// `host:port`. Empty if there is no leader, or this node doesn't know it.
  std::string leader;
  bool leads_here = false;
  /// Voters whose address is known.
  std::vector<std::string> voters;
  /// This node is a voter and has applied everything that was committed when it joined.
  bool votes_here = false;
  /// A rolling restart may continue with the next node: this node votes, or has found out that it
  /// can't at present. Stays true until the process ends.
  bool ready = false;
  /// Tells operators why this node is not part of the group. Empty if it is.
  std::string problem = {};

  friend bool operator==(const store_view&, const store_view&) = default;
};

using store_view_ptr = std::shared_ptr<const store_view>;

} // namespace nacre
