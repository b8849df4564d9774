#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "actors/messages/store.hpp"
#include "actors/store/replicated_state.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/time.hpp"
#include "raft/core.hpp"

namespace nacre {

/// Tracks what the `store` has sent to the disk, and the responses. At most one round and one part
/// of a snapshot are being written at a time.
struct disk_progress {
  /// Null if no round is being written.
  std::shared_ptr<const raft::disk_round> round;
  steady_time round_started = never;
  /// The state that `round` contains, if the leader sent one. It counts once it is on the disk.
  replicated_state received_state;

  /// A snapshot of this node's own state, which is to replace the start of the log. Null if none is
  /// being written.
  std::shared_ptr<const raft::state_image> snapshot;
  std::size_t snapshot_part = 0;
  /// The batch of configurations that must be on the disk before `snapshot` is sent there.
  std::optional<std::uint64_t> snapshot_waits_for;
  /// The size of the latest snapshot, which may still be on its way to the disk.
  std::size_t snapshot_bytes = 0;

  /// Why the disk failed; empty while it works.
  std::string failure;
  steady_time failed_at = never;
  bool retry_is_scheduled = false;

  /// From this time on, the commit index is worth a round of its own.
  steady_time commit_due() const;
  /// Whether the current round takes so long that the disk counts as failed.
  bool hangs(steady_time now) const;

  write_round start_round(raft::disk_round x, steady_time now);
  /// @returns the round, or null if the message is about an outdated one
  std::shared_ptr<const raft::disk_round> finish_round(const round_written& x);

  write_state_part start_snapshot();
  bool is_current_part(const state_part_written& x) const;
  write_state_part next_part() { return {snapshot, ++snapshot_part}; }
  void finish_snapshot();

  void write_details(json_writer& out) const;

private:
  std::uint64_t rounds_ = 0;
  std::uint64_t snapshots_ = 0;
  milliseconds slowest_round_{0};
};

} // namespace nacre
