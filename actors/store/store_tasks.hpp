#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <iosfwd>
#include <string>
#include <vector>

#include "actors/store/store_disk.hpp"
#include "protocol/time.hpp"

/// The commands `nacre backup`, `nacre restore`, `nacre store check` and `nacre store show`. They
/// read a copy of the store, so a node may use the folder meanwhile, and nothing in it changes. All
/// functions throw `store_error`.
///
/// A running node must not call them. When a process closes a file, it loses all its locks on that
/// file, even those of other descriptors.
///
/// A `source` is a data folder or a file that `nacre backup` wrote.
namespace nacre {

bool has_store(const std::filesystem::path& folder);

/// Missing or damaged data that doesn't prevent a node from starting.
struct store_gaps {
  /// The current contents that are missing or damaged, as lines for operators.
  std::vector<std::string> contents;
  /// Whether a part of the history is damaged, or was still being copied from another node.
  bool lacks_history = false;
  /// Whether pages of the database are damaged. A backup or a restore takes what can be read.
  bool is_damaged = false;
  /// For a backup: no other node can have later changes.
  bool is_only_voter = false;
  /// The scheduled drafts that a restore has marked as failed.
  std::size_t failed_drafts = 0;
};

/// Whether to write a backup or a new store that lacks current contents. Either way, the caller
/// gets the gaps.
enum class if_incomplete : std::uint8_t { refuse, write };

struct checked_store {
  /// One line that describes the data.
  std::string summary;
  store_gaps gaps;
};

/// Reads everything like a starting node, and all contents of configurations.
checked_store check_store(const std::filesystem::path& source);

/// Writes the state as JSON, with one service per line. docs/operations/backup.md describes the
/// fields.
void show_store(const std::filesystem::path& source, std::ostream& out);

/// Writes a copy of a store to a new file. The file appears only when it is complete, checked and
/// on the disk.
store_gaps back_up_store(const std::filesystem::path& source, const std::filesystem::path& file,
                         if_incomplete how = if_incomplete::refuse);

/// Writes a copy of a store that `fetch` writes to the given file. @param origin its name in errors
store_gaps back_up_store(const std::function<void(const std::filesystem::path& to)>& fetch,
                         const std::string& origin, const std::filesystem::path& file,
                         if_incomplete how = if_incomplete::refuse);

/// Checks that this version can read the state and all log entries. A later version may have
/// written them.
void check_contents(const stored_contents& found);

/// Turns a backup into the store of a node that runs alone or becomes the first node of a cluster.
/// It has the state of the backup and is the only member of a new group. An existing store is moved
/// to a folder next to the new one: `store.replaced-1`, `-2` and so on. The new files belong to the
/// owner of the folder, even if root restores them.
/// @param identity random numbers for the new member and its group
/// @param replace whether an existing store may be replaced
/// @param now for the scheduled drafts, which are marked as failed
store_gaps restore_store(const std::filesystem::path& file, const std::filesystem::path& folder,
                         const store_identity& identity, bool replace,
                         if_incomplete how = if_incomplete::refuse, wall_time now = {});

} // namespace nacre
