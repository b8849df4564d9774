#pragma once

#include <cstdint>
#include <string>
#include <string_view>

/// Decides whether a node serves its replicated data, is ready, and takes clients. Pure, any
/// thread.
namespace nacre {

/// A node's knowledge of its own store and of the other members' stores. A rival is a member with
/// the data of another group.
struct store_facts {
  /// Its state or its log contains data.
  bool has_data = false;
  /// It has had the whole state of its group, which may be an empty one.
  bool has_whole_state = false;
  /// It can't keep up with its group.
  bool is_behind = false;
  /// Its leader lacks entries that it knows to be committed.
  bool has_diverged = false;
  /// It votes, or has found out that it can't at present.
  bool has_joined = false;
  /// It fetches the contents of a snapshot.
  bool loads_contents = false;
  /// It has had no leader for longer than an election takes.
  bool is_leaderless = false;
  /// Its group can't elect a leader, because too many voters are not at any listed address.
  bool lacks_voters = false;

  bool reaches_all = false;
  /// It reaches a member that has a leader, in any group.
  bool reaches_leader = false;
  /// It reaches a member that has data, of any group.
  bool reaches_data = false;
  bool reaches_rival = false;

  // These follow from the last hello of each member, so they hold while the member is silent.

  /// It knows a rival, and reaches no member with the data of its own group.
  bool knows_data_elsewhere = false;
  /// More than half of the listed nodes are in its group.
  bool is_in_majority = false;
  /// More than half of them are in the group of a rival.
  bool rival_has_majority = false;
};

/// The state of a store, as in `docs/reference/failures.md`. The first value is the initial one.
enum class store_standing : std::uint8_t {
  joining,
  current,
  separate,
  outnumbered,
  majority_lost,
  behind,
  catching_up,
  empty,
  receiving,
  waiting,
  starting_to_wait,
  outdated,
  diverged,
};

store_standing standing_of(const store_facts& x);

/// How much of its replicated state a node trusts.
enum class served_data : std::uint8_t {
  all,
  /// It knows nearly all users, but serves no configurations.
  users,
  none,
};

/// How a node behaves in one `store_standing`, and the texts for its status.
struct standing_row {
  std::string_view name;
  served_data serves;
  /// Whether a start or a rolling restart may continue with the next node.
  bool is_ready;
  /// Whether drains and rebalancing may send clients to it.
  bool takes_clients;
  /// The members have conflicting data, or too few have any. An operator has to resolve this.
  bool is_conflict;
  /// For operators. `{}` is replaced by the addresses of the members concerned.
  std::string_view what;
  std::string_view remedy;
};

const standing_row& row_of(store_standing x);

std::string what_of(store_standing x, std::string_view members);

// Remedies for problems that can come with any standing.

/// How to start a new group from the data of one node.
inline constexpr std::string_view recovery_steps =
  "stop all nodes. On the node with the newest data, run \"nacre restore FOLDER "
  "--replace --data-dir FOLDER\" with its data folder, and start it. When it is ready, move the "
  "files store.db* "
  "out of the data folders of the others, and start them. Changes that only the lost nodes had are "
  "lost";
inline constexpr std::string_view disk_remedy =
  "free space, or stop it, move its data folder to a working disk, and start it again";
inline constexpr std::string_view twin_remedy =
  "stop the node that got the copy, and start it with an empty data folder";

} // namespace nacre
