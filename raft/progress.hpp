#pragma once

#include <algorithm>
#include <cstdint>

#include "protocol/time.hpp"
#include "protocol/wire/raft_message.hpp"

namespace nacre::raft {

/// The leader's knowledge about the log of one other member, designed like etcd's
/// `tracker/progress.go`.
struct progress {
  enum class state : std::uint8_t {
    /// The leader looks for the last entry that both logs share, with one request at a time.
    probe,
    /// The leader sends entries without waiting for answers.
    replicate,
    /// The leader's log no longer has the entries that the member needs, so it sends a snapshot.
    state,
  };

  state how = state::probe;
  /// Up to this index, the member has the same log as the leader, on its disk.
  std::uint64_t matched = 0;
  /// The latest heartbeat when `matched` last rose. Later requests find these entries on the disk.
  std::uint64_t matched_round = 0;
  /// The index of the next entry to send. Invariant: `matched` < `next`.
  /// - probe: an estimate, which is lowered whenever the member rejects it
  /// - replicate: the entries from `matched` + 1 to `next` - 1 have been sent, but not confirmed
  /// - state: not used until the member has the snapshot
  std::uint64_t next = 1;
  /// In `replicate`: the number of unanswered requests with entries.
  std::uint32_t in_flight = 0;
  /// In `probe` and `state`: a request is unanswered.
  bool waits = false;
  /// In `probe`: the last entry of that request.
  std::uint64_t probed = 0;
  /// The latest heartbeat before that request. An answer to a later one shows its loss.
  std::uint64_t request_round = 0;
  /// When the member last answered (§6.2).
  steady_time heard = never;
  /// The latest heartbeat that the member answered.
  std::uint64_t round = 0;
  /// The commit index that was last sent to the member.
  std::uint64_t sent_commit = 0;
  /// In `state`: the snapshot's last entry, and how many of its bytes the member has.
  position state_last;
  std::uint64_t state_bytes = 0;

  void note_match(std::uint64_t index, std::uint64_t latest_round) {
    if (index <= matched)
      return;
    matched = index;
    matched_round = latest_round;
  }
  void become_probe() {
    how = state::probe;
    next = matched + 1;
    in_flight = 0;
    waits = false;
  }
  void become_replicate() {
    // If the entries of a probe were lost, the member rejects the next request.
    next = std::max(matched, how == state::probe && waits ? probed : 0) + 1;
    how = state::replicate;
    in_flight = 0;
    waits = false;
  }
};

} // namespace nacre::raft
