#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/store/config_archive.hpp"
#include "actors/store/fair_lock.hpp"
#include "actors/store/sqlite_copies.hpp"
#include "actors/store/store_disk.hpp"

struct sqlite3;

namespace nacre {

/// Another process, most likely a node, uses the file.
struct store_in_use : store_error {
  using store_error::store_error;
};

/// Keeps the store in `store.db` of a folder: a SQLite database in WAL mode that synchronises every
/// commit. Every value has a checksum. The file is locked as long as this object exists.
///
/// If the store is damaged, from a later version or in use, this class throws a `store_error` and
/// changes nothing. It can be opened while the disk is full, even if it is new.
class sqlite_disk final : public store_disk {
public:
  /// Opens or creates the database. @throws store_error
  explicit sqlite_disk(const std::string& folder);
  ~sqlite_disk() override;

  std::optional<stored_contents> load() override;
  void found(const store_identity& identity, const raft::membership& members,
             std::uint64_t left = 0) override;
  void write(const raft::disk_round& round) override;
  void write_level(wire_level level) override;
  void write_state_part(const raft::state_image& state, std::size_t part) override;
  std::size_t state_parts(const raft::state_image& state) const override;
  void make_room() override;
  std::uint64_t size() const override;
  std::shared_ptr<disk_copy> copy() override { return copies_->start(); }
  config_archive& configs() override { return *configs_; }

  /// Reads the whole file. @returns whether its pages and indexes are consistent
  bool is_sound() const;

  /// Writes a compact copy to a new file. Nothing may write to the store meanwhile.
  /// @throws store_error
  void copy_to(const std::string& file) const;

private:
  struct close_database {
    void operator()(sqlite3* x) const;
  };

  using database_ptr = std::unique_ptr<sqlite3, close_database>;

  static database_ptr open_file(const std::string& name);
  void open();
  bool is_empty() const;
  void create_tables();
  /// Sets whether SQLite overwrites the pages that it frees. @returns the previous setting
  bool overwrite_freed_pages(bool overwrites);
  void run(const char* sql) const;
  void roll_back() const;
  template <class Work>
  void transaction(Work work);
  void put_meta(const char* key, const std::string& value);
  std::optional<std::string> meta(const char* key) const;

  std::uint64_t marked_count() const;
  std::optional<stored_contents> load_checked();
  std::string load_state(std::uint64_t generation, std::uint64_t size) const;
  std::vector<raft::entry> load_entries(raft::position base) const;

  void put_part(const raft::state_image& state, std::size_t part, std::uint64_t generation);
  /// Makes a completely written snapshot valid, and removes earlier ones.
  void install(const raft::state_image& state, std::uint64_t generation);

  /// Values that are written with every transaction.
  struct progress {
    /// The number of transactions.
    std::uint64_t count = 0;
    raft::vote_state vote;
    std::uint64_t last_index = 0;
    std::uint64_t commit = 0;
  };

  const std::string file_;
  /// Held while the database is used, because `copy` runs on another thread.
  fair_lock in_use_;
  database_ptr database_;
  std::optional<sqlite_copies> copies_;
  std::optional<config_archive> configs_;
  /// False if the disk was full when the store was opened.
  bool has_all_tables_ = false;
  int mark_ = -1;
  progress progress_;
  /// The number of the valid snapshot. One that is being written has the next number.
  std::uint64_t generation_ = 0;
};

} // namespace nacre
