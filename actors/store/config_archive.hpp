#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "actors/store/fair_lock.hpp"
#include "actors/store/sqlite_statement.hpp"
#include "protocol/configs/config_change.hpp"
#include "protocol/wire/store_message.hpp"

struct sqlite3;

namespace nacre {

/// The changes of one configuration, newest first.
struct config_history {
  std::vector<config_event> events;
  /// The number of all events, also of those that are not in `events`.
  std::size_t total = 0;
};

/// The ids of the namespaces of some changes, by their numbers. The newest comes first.
using changed_namespaces = std::map<std::uint64_t, std::string, std::greater<>>;

/// Rows for another node.
struct sound_rows {
  std::vector<config_row> rows;
  /// The numbers of the changes with damaged rows, which are left out.
  std::vector<std::uint64_t> damaged;
};

/// Contents and history of configurations, in the database of the store. They follow from the
/// replicated log, so the log repeats what is missing after a failure. Any thread. Functions throw
/// `store_error`, but damage is no error: a damaged content or change counts as missing.
class config_archive {
public:
  /// How much history a node keeps.
  struct limits {
    // Limits per configuration.
    std::size_t events_max = 100;
    std::size_t bytes_max = 16 * 1024 * 1024;
    /// The limit for all configurations together, see `counted_bytes`.
    std::uint64_t total_bytes_max = std::uint64_t{1} << 30;
    /// A content is stored in parts of this size, so that a long one can be sent piece by piece.
    std::size_t part_bytes = 256 * 1024;
    /// `rows` adds no further row to a result of this size. Heartbeats and votes wait behind it.
    std::size_t rows_bytes = 64 * 1024;
  };

  /// @param in_use is held while the database is used
  config_archive(sqlite3* database, fair_lock& in_use);

  /// Creates the tables unless they exist. Call this first.
  void create_tables();

  void set_limits(const limits& x) { limits_ = x; }

  /// The size of all changes, with the contents that they have replaced. Changes that a version
  /// without `total_bytes_max` has written don't count, so that an upgrade removes none.
  std::uint64_t counted_bytes() const { return counted_bytes_; }

  /// Whether a write has found damaged pages, whose rows can't be replaced or removed. From then
  /// on, the history is not trimmed, and repaired contents go to a spare table.
  bool is_damaged() const { return is_damaged_; }

  /// Updates `counted_bytes` and `is_damaged` from the disk.
  void reload();

  /// Writes committed changes. Writing them twice changes nothing. A change without events replaces
  /// its content if that is missing or damaged.
  void add(const std::vector<configs::effect>& changes);

  /// Removes the history from before this time.
  void remove_before(std::int64_t ms);

  /// Removes a little of the history beyond the total limit. @returns false if there is none
  bool drop_excess_history();

  /// Removes everything, as a part of the caller's transaction. Call `reload` after its commit.
  void remove_all();

  /// The verified content. @returns nothing if it is missing, damaged or can't be read
  std::optional<std::string> content(const config_version& version) const;
  /// Whether there is a content of the right size. Doesn't read it.
  bool has_content(const config_version& version) const;

  std::optional<config_event> event(std::uint64_t number) const;
  /// @param unwritten changes that are also part of the history, even if they are not written yet
  config_history history(const config_key& key, std::size_t offset, std::size_t limit,
                         const std::vector<config_event>& unwritten = {}) const;

  /// The latest changes of all configurations. Only reads an index, so `event` may not find a
  /// damaged one. @param unwritten see `history`
  changed_namespaces latest(std::size_t limit,
                            const std::vector<config_event>& unwritten = {}) const;

  // --- copying to other nodes ---

  /// The place after which the rows of later changes are.
  static std::uint64_t end_of(std::uint64_t number);
  /// The number of the first change that may have rows in the gap.
  static std::uint64_t first_in(const config_gap& gap);

  /// The changes that a node lacks, after it has received a snapshot.
  config_gap gap() const;

  /// The first rows in `gap`. A gap of one content is also served from the spare table.
  sound_rows rows(const config_gap& gap) const;
  /// Adds the rows of another node that are intact and new here. @param left what is still missing
  /// afterwards
  void add_rows(const std::vector<config_row>& rows, const config_gap& left);

private:
  template <class Work>
  void transaction(Work work);
  template <class Work>
  void try_transaction(Work work);
  void put_gap(const config_gap& x);
  void put_row(std::uint64_t place, const std::string& bytes);
  void trim(const config_key& key);
  /// @param bytes_max it stops after it has removed this much
  void trim_total(std::uint64_t bytes_max = UINT64_MAX);
  void put_content(const configs::effect& change);
  std::optional<std::string> find_content(const config_version& version) const;
  /// @param select returns the parts of a content between two places
  std::optional<std::string> read_parts(const char* select, const config_version& version) const;
  /// @param select returns the places and rows between two places
  sound_rows read_rows(const char* select, const config_gap& gap) const;
  void put_event(const config_event& x, const std::string& bytes);
  void remove_places(std::uint64_t first, std::uint64_t last);
  void remove_event(std::uint64_t number);
  bool has_event(const std::string& key, std::uint64_t number) const;
  std::optional<config_event> find_event(std::uint64_t number) const;

  sqlite3* const database_;
  fair_lock& in_use_;
  /// Needs `in_use_`.
  mutable kept_statements statements_;
  limits limits_;
  /// The sum of the table `config_history_size`.
  std::atomic<std::uint64_t> counted_bytes_{0};
  /// Whether the table `config_spare` exists.
  std::atomic<bool> is_damaged_{false};
};

} // namespace nacre
