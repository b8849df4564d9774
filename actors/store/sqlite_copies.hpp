#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "actors/store/fair_lock.hpp"
#include "actors/store/store_disk.hpp"

struct sqlite3;

namespace nacre {

/// Copies of a database in WAL mode, which are read from its file while it is being written.
///
/// Only checkpoints change that file, so this class must make all of them. Before each one, it
/// saves the pages that will be overwritten and that a copy has not returned yet.
class sqlite_copies {
public:
  /// Replaces the automatic checkpoints of `database`.
  /// @param in_use is held by all who use the database
  /// @param file the path of the database
  sqlite_copies(sqlite3* database, fair_lock& in_use, std::string file);
  sqlite_copies(const sqlite_copies&) = delete;
  sqlite_copies& operator=(const sqlite_copies&) = delete;
  ~sqlite_copies();

  /// Starts a copy of all that is committed. Any thread. @throws store_error
  std::shared_ptr<disk_copy> start();

  /// The caller holds the lock. @returns whether the database's file now contains all of the WAL
  bool checkpoint();

private:
  class open_copy;

  void on_commit(int frames);
  void drop_ended_copies();

  sqlite3* const database_;
  fair_lock& in_use_;
  const std::string file_;
  /// The number of frames in the WAL after the last commit, or 0 if a checkpoint has followed.
  int frames_ = 0;
  /// Also owned here, so that a reader that drops its copy never waits for the disk.
  std::vector<std::shared_ptr<open_copy>> open_;
};

} // namespace nacre
