#pragma once

#include <cstdint>

namespace nacre {

/// The rules that keep acknowledged writes safe and visible. A test breaks them one at a time,
/// and checks that the simulation notices.
enum class store_rule : std::uint8_t {
  none,
  /// Compare a received content with the version that names it.
  verify_received,
  /// Look for missing contents at the start, and after a snapshot of the leader.
  find_missing,
  /// Read all current contents regularly.
  check_regularly,
  /// Stay unready while another member may have a missing content.
  ready_after_contents,
  /// Replace log entries by a snapshot only after their contents are on the disk.
  snapshot_after_contents,
  /// Give a vote only to a member that has loaded the contents.
  vote_after_contents,
  /// A node that stops keeps its vote.
  keep_votes_of_stopped,
  /// Remove a voter only if a majority of the rest is a majority of the listed nodes.
  keep_majority_of_list,
  /// A node that starts and has a leader first applies what the group has committed.
  serve_after_catching_up,
  /// Serve no configurations without ever having had the whole state.
  refuse_when_incomplete,
  /// Found a group only when all listed members have said that they are empty.
  found_only_with_all,
  /// Until the first leader, don't say that a configuration is missing or has changed.
  doubt_without_leader,
  /// Serve no configurations while another node has a newer state, and this one can't follow.
  refuse_when_behind,
  /// A drain counts only voters whose disks work.
  count_only_writing_voters,
  /// A drain counts only voters that reach each other.
  count_only_linked_voters,
};

/// Always true. Only the program with the tests replaces this function.
bool holds(store_rule x);

/// Paths that only run with much data, or after a fault. The simulation must take each of them.
enum class store_path : std::uint8_t {
  snapshot_received,
  snapshot_waited_for_contents,
  content_fetched,
  content_in_several_answers,
  content_rejected,
  content_unavailable,
  content_taken_from_memory,
  source_silent,
  damaged_row_withheld,
  disk_failed_while_loading,
  history_copied,
  successor_promoted_first,
};

inline constexpr int store_paths_count = static_cast<int>(store_path::successor_promoted_first) + 1;

/// Does nothing. Only the program with the tests replaces this function.
void note_path(store_path x);

} // namespace nacre
