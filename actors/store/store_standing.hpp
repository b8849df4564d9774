#pragma once

#include <cstdint>
#include <string>
#include <string_view>

/// Which group is this node's, and may it serve the data of that group? Pure, any thread.
namespace nacre {

/// What a node knows about its own store, and about those of the listed nodes.
struct store_facts {
  /// Something would be lost with its disk.
  bool has_data = false;
  /// It has had the whole state of its group, which may be an empty one.
  bool has_whole_state = false;
  /// It can't keep up with its group.
  bool is_behind = false;
  /// It votes, or has found out that it can't at present.
  bool has_joined = false;
  /// It fetches the contents of a snapshot.
  bool loads_contents = false;
  /// It has had no leader for longer than an election takes.
  bool is_leaderless = false;
  /// Too many voters of its group are at no listed address to elect a leader.
  bool lacks_voters = false;

  bool reaches_all = false;
  /// It reaches a member that has a leader, in any group.
  bool reaches_leader = false;
  /// It reaches a member that has data, of any group.
  bool reaches_data = false;
  /// It reaches a member that has data of another group.
  bool reaches_rival = false;
};

/// A node starts with the first one.
enum class store_standing : std::uint8_t {
  joining,
  current,
  separate,
  majority_lost,
  behind,
  catching_up,
  empty,
  receiving,
};

store_standing standing_of(const store_facts& x);

/// How much of its replicated state a node trusts.
enum class served_data : std::uint8_t {
  all,
  /// It knows nearly all users, but serves no configurations.
  users,
  none,
};

/// What follows from a `store_standing`.
struct standing_row {
  std::string_view name;
  served_data serves;
  /// Whether a start or a rolling restart may continue with the next node.
  bool is_ready;
};

const standing_row& row_of(store_standing x);

} // namespace nacre
