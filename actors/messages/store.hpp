#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "actors/base/ticket.hpp"
#include "actors/runtime/local_message.hpp"
#include "protocol/configs/named_content.hpp"
#include "protocol/time.hpp"
#include "protocol/wire/level.hpp"
#include "protocol/wire/replicated_change.hpp"
#include "protocol/wire/store_message.hpp"

/// Messages between the `store`, other nodes, operators, and the disk. `changes.hpp` has those that
/// change replicated data.
///
///   distro_peer ── store_heard ──► store ── write_round ──► store_writer
///                                        ◄─ round_written ─
namespace nacre {

namespace raft {
struct disk_round;
struct state_image;
} // namespace raft
struct stored_contents;

// --- to the `store` ---

/// A restarted actor needs the whole committed state: the `store` publishes all of it again.
struct resend_state {};

/// Completes `answer` once queries on this node return everything that any node acknowledged before
/// this request.
struct confirm_reads {
  ticket_ptr answer;
};

/// Makes another node the leader. Completes when this node no longer leads, and fails if it is not
/// the leader.
struct transfer_leadership {
  /// Address or identity. If empty, a member in service with the most complete log.
  std::string to;
  ticket_ptr answer;
};

/// This node is about to stop. Completes when the other voters have a majority without it, or when
/// waiting doesn't help.
struct prepare_to_leave {
  ticket_ptr answer;
};

/// Removes a node that will not come back from the group.
struct remove_member {
  /// Address or identity.
  std::string who;
  ticket_ptr answer;
};

/// A message from the `store` of another node.
struct store_heard {
  std::string address;
  store_message what;
};

/// INTERNAL: act on everything that was received in one batch.
struct work_on_store {};

/// Completes `answer` with the status of the store as JSON.
struct describe_store {
  ticket_ptr answer;
};

// --- between `store` and `store_writer` ---

/// Reads the disk.
struct load_store {};

/// Makes a node without data a member of a group. The reply is `store_loaded`.
struct found_store {
  raft::member_id self = raft::nobody;
  std::uint64_t group = 0;
  raft::membership members;
  /// The group that this node has left and whose log may be deleted. 0 if there is none.
  std::uint64_t left = 0;
};

/// The contents of the disk. Null if it was empty.
struct store_loaded {
  std::shared_ptr<stored_contents> contents;
};

/// Writes a round in one transaction.
struct write_round {
  std::shared_ptr<const raft::disk_round> what;
};

/// The round is on the disk.
struct round_written {
  std::uint64_t number = 0;
  /// Duration of the write.
  milliseconds took{0};
};

/// Writes one part of a snapshot, which will replace the log up to its last entry.
struct write_state_part {
  std::shared_ptr<const raft::state_image> state;
  std::size_t part = 0;
};

/// The part is on the disk. The last one makes the snapshot valid.
struct state_part_written {
  std::uint64_t index = 0;
  std::size_t part = 0;
  bool is_last = false;
};

/// Records the level that all members have.
struct write_level {
  wire_level level = wire_level::none;
};

using config_changes_ptr = std::shared_ptr<const std::vector<configs::effect>>;

/// Writes contents and history of configurations.
struct write_configs {
  std::uint64_t batch = 0;
  config_changes_ptr changes;
};

/// The batch is on the disk.
struct configs_written {
  std::uint64_t batch = 0;
};

/// Removes the history of configurations from before this time.
struct trim_history {
  std::int64_t before_ms = 0;
};

/// Checks whether the disk has these contents.
struct verify_contents {
  std::uint64_t step = 0;
  std::vector<named_content> contents;
  /// Whether to read them. Otherwise, only their sizes are compared, which is fast.
  bool reads = false;
};

/// The result of a `verify_contents`.
struct contents_verified {
  std::uint64_t step = 0;
  /// Only those that were read.
  std::vector<std::uint64_t> intact;
  /// Missing or damaged.
  std::vector<named_content> lacking;
};

/// Writes history of configurations that another node has sent.
struct write_history {
  /// The gap for which the rows were requested.
  config_gap gap;
  std::vector<config_row> rows;
  /// Rows that are still missing afterwards.
  config_gap left;
};

/// The rows are on the disk.
struct history_written {
  config_gap gap;
  config_gap left;
};

/// Reads contents and history of configurations for another node.
struct read_config_rows {
  raft::member_id to = raft::nobody;
  config_gap gap;
};

/// The first rows of the gap, for the other node.
struct config_rows_read {
  raft::member_id to = raft::nobody;
  config_gap gap;
  std::vector<config_row> rows;
  /// The numbers of the changes whose rows are damaged, and were left out.
  std::vector<std::uint64_t> damaged;
};

/// The last request to the disk failed.
struct disk_failed {
  std::string why;
};

/// Repeats the last requests to the disk, because they may be lost: the `store_writer` was
/// restarted, or the disk failed a while ago.
struct ask_disk_again {};

} // namespace nacre
