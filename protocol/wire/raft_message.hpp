#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

/// The messages of Raft. Each one may get lost, or arrive twice or in the wrong order. Section
/// numbers refer to Ongaro's dissertation (2014). Pure, any thread.
namespace nacre::raft {

/// A random number that identifies a member, even if its address changes.
using member_id = std::uint64_t;
inline constexpr member_id nobody = 0;

/// The position of an entry in the log. The log with the greater last position is more up to date
/// (§3.6.1).
struct position {
  std::uint64_t term = 0;
  std::uint64_t index = 0;

  auto fields() { return std::tie(term, index); }
  friend auto operator<=>(const position&, const position&) = default;
};

/// The members of the group (§4).
struct membership {
  std::vector<member_id> voters;
  /// Members that receive the log, but don't count for majorities.
  std::vector<member_id> learners;

  auto fields() { return std::tie(voters, learners); }
  friend bool operator==(const membership&, const membership&) = default;

  bool has_voter(member_id x) const { return std::ranges::contains(voters, x); }
  bool has_learner(member_id x) const { return std::ranges::contains(learners, x); }
};

enum class entry_kind : std::uint8_t {
  /// Has no effect. Only stored logs have it.
  empty,
  command,
  /// Changes the group from this entry on, even before it is committed (§4.1). The first entry of
  /// each leader repeats the group: it must commit an entry of its own term first (§6.4).
  membership,
};

struct entry {
  position at;
  entry_kind kind = entry_kind::empty;
  /// The content of a command. Empty in other entries.
  std::string data;
  /// The members of the group from this entry on. Only in an entry of kind `membership`.
  membership members;

  auto fields() { return std::tie(at, kind, data, members); }
  friend bool operator==(const entry&, const entry&) = default;
};

/// Asks for a vote (§3.4). With `pre`, only asks whether the receiver would vote for the sender
/// (§9.6).
struct vote_request {
  bool pre = false;
  /// The leader itself started this election (§3.10), so members vote although they have a leader.
  bool forced = false;
  position last;

  auto fields() { return std::tie(pre, forced, last); }
};

struct vote_answer {
  bool pre = false;
  bool granted = false;

  auto fields() { return std::tie(pre, granted); }
};

/// Sends entries (§3.5). Without entries, it is a heartbeat.
struct append_request {
  position previous;
  std::vector<entry> entries;
  std::uint64_t commit = 0;
  /// The number of the leader's latest heartbeat. The answer repeats it, which proves to waiting
  /// reads that the leader was still leading (§6.4).
  std::uint64_t round = 0;

  auto fields() { return std::tie(previous, entries, commit, round); }
};

struct append_answer {
  bool accepted = false;
  /// The `previous.index` of the request that this answers.
  std::uint64_t asked = 0;
  /// If accepted, the logs match up to this index, and the entries are on the disk. Otherwise, the
  /// last index at which they may match.
  std::uint64_t index = 0;
  std::uint64_t round = 0;

  auto fields() { return std::tie(accepted, asked, index, round); }
};

/// A part of a snapshot that ends at the entry `last` (§5).
struct state_chunk {
  position last;
  membership members;
  std::uint64_t offset = 0;
  /// The size of the whole snapshot.
  std::uint64_t size = 0;
  std::string bytes;
  std::uint64_t round = 0;

  auto fields() { return std::tie(last, members, offset, size, bytes, round); }
};

struct state_answer {
  position last;
  /// The number of bytes that have arrived. If complete, the snapshot is on the disk.
  std::uint64_t received = 0;
  std::uint64_t round = 0;

  auto fields() { return std::tie(last, received, round); }
};

/// Asks the receiver to start an election immediately and become the next leader (§3.10).
struct transfer_order {
  std::uint8_t reserved = 0;

  auto fields() { return std::tie(reserved); }
};

using body = std::variant<vote_request, vote_answer, append_request, append_answer, state_chunk,
                          state_answer, transfer_order>;

struct message {
  member_id from = nobody;
  member_id to = nobody;
  std::uint64_t term = 0;
  raft::body body;
};

} // namespace nacre::raft
