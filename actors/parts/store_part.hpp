#pragma once

#include <atomic>
#include <cstdint>
#include <memory>

#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/store_view.hpp"
#include "protocol/configs/config_change.hpp"
#include "protocol/import/first_import.hpp"

namespace nacre {

class store_disk;
struct stored_contents;

/// The sizes at which the store divides its work. Simulations choose tiny ones, so that little data
/// takes the paths of much data.
struct store_sizes {
  /// A shorter log isn't worth a snapshot.
  std::size_t long_log_bytes = 8 * 1024 * 1024;
  /// The parts in which a snapshot is sent.
  std::size_t snapshot_chunk_bytes = 256 * 1024;
  /// The parts in which a long content is proposed.
  std::size_t upload_part_bytes = configs::upload_part_bytes;
  /// Contents that are requested from other nodes at the same time.
  std::size_t fetches_max = 32;
  /// Configurations in one step of a check of their contents.
  std::size_t checked_max = 500;
  /// The pause between two regular checks of all contents.
  milliseconds check_pause{600'000};
};

/// Replicated data: the Raft group that agrees on changes, and its disk.
struct store_part {
  cell<change_keeper_actor> change_keeper;
  cell<store_actor> raft;
  cell<store_writer_actor> writer;
  cell<state_publisher_actor> publisher;

  /// Set before the actors start.
  store_sizes sizes;

  /// The Raft group. Null until the `store` has read its disk.
  cell<store_view_ptr> view;
  /// True once queries return the committed state known to this node.
  std::atomic<bool> is_shown{false};
  /// True once queries have included all that a leader had committed. False again after a
  /// pause, or a time without a leader.
  std::atomic<bool> is_current{false};
  /// The log index of the state that was last sent to the `state_publisher`.
  std::atomic<std::uint64_t> published_index{0};
  /// A copy of `store_view::standing` that requests can read without a lock.
  std::atomic<store_standing> standing{};
  /// Whether the node founds no group, because its settings say that the data is in a database. Set
  /// before the actors start.
  bool only_joins = false;

  /// The store was created by a start that had something to import. Set before the actors start.
  /// The `store` resets it if this node has joined a group that was founded without an import.
  std::atomic<bool> expects_import{false};
  /// `state_publisher` replaces these two.
  cell<first_import> import;
  std::atomic<first_import::stage> import_stage{first_import::stage::none};
  /// Whether queries may lack a part of the first import.
  bool awaits_import() const {
    auto stage = import_stage.load();
    return stage == first_import::stage::none ? expects_import.load()
                                              : stage == first_import::stage::running;
  }

  /// Once the node runs, only `store_writer` uses it, except for `copy` and `size`.
  std::shared_ptr<store_disk> disk;
  /// The contents of the disk at the start of the process. The first `store` actor takes them.
  std::shared_ptr<stored_contents> read_from_disk;

  /// True while this node fetches contents of configurations that other nodes may have.
  std::atomic<bool> loads_contents{false};

  /// Changes by any node that were committed and then published here.
  std::atomic<std::uint64_t> published_changes{0};
  /// Changes that were requested here and are not committed yet.
  std::atomic<std::int64_t> pending_writes{0};
  /// The disk can't be written, so no change can be committed.
  std::atomic<bool> fails{false};
  /// The file system has no room left, although no write may have failed yet.
  std::atomic<bool> is_full{false};
  /// A write has found damaged pages in the database.
  std::atomic<bool> is_damaged{false};
  /// The database is no longer in the data folder, although writes still succeed.
  std::atomic<bool> is_deleted{false};
};

} // namespace nacre
