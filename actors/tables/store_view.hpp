#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace nacre {

enum class store_standing : std::uint8_t;

inline constexpr std::chrono::minutes lost_leadership_term{10};

/// The state of the Raft group as this node knows it. Immutable, published by the `store` actor for
/// all threads.
struct store_view {
  /// Identifies the group. 0 until this node has joined one.
  std::uint64_t group = 0;
  std::uint64_t term = 0;
  /// `host:port`. Empty if there is no leader, or this node doesn't know it.
  std::string leader;
  bool leads_here = false;
  /// How often this node has lost the leadership within `lost_leadership_term`, while all nodes
  /// ran.
  std::size_t lost_leaderships = 0;
  /// Voters whose address is known.
  std::vector<std::string> voters;
  /// This node is a voter and has applied everything that was committed when it joined.
  bool votes_here = false;
  /// The same, and its disk has not failed lately.
  bool can_write = false;
  store_standing standing{};
  /// These two come from the `standing_row`.
  bool ready = false;
  std::string standing_text = {};
  /// Why this node can't work with its group, and how an operator can fix it. Empty if it can.
  std::string problem = {};
  std::string remedy = {};

  /// All voters, and how many the member list promises. Both 0 until this node knows its group.
  std::size_t voter_count = 0;
  std::size_t expected_voters = 0;
  /// The other voters that this node reaches, and that are not about to stop.
  std::vector<std::string> staying_voters = {};
  /// Whether a stopping voter gives up its vote.
  bool shrinks_on_stop = false;

  /// The current contents of configurations that this node lacks, and the names of the first ones.
  std::size_t missing_contents = 0;
  std::vector<std::string> missing_names = {};
  /// Whether a reachable member may have some of them.
  bool awaits_contents = false;
  /// Whether this node has yet to copy a part of the history from another member.
  bool lacks_history = false;

  /// Another member that lacks data.
  struct incomplete_member {
    std::string address;
    std::uint64_t missing_contents = 0;
    /// Whether this node may have something that the member is still waiting for.
    bool needs_this_node = false;

    friend bool operator==(const incomplete_member&, const incomplete_member&) = default;
  };
  std::vector<incomplete_member> incomplete_members = {};

  /// Whether a majority of the voters is less than a majority of the listed nodes.
  bool has_too_few_voters() const { return voter_count / 2 < expected_voters / 2; }

  friend bool operator==(const store_view&, const store_view&) = default;
};

using store_view_ptr = std::shared_ptr<const store_view>;

} // namespace nacre
