#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "actors/store/store_disk.hpp"

struct sqlite3;
struct sqlite3_stmt;

namespace nacre {

struct disk_full : store_error {
  using store_error::store_error;
};

/// Pages of the database are damaged, not only values. Rows there can't be replaced or removed.
struct damaged_file : store_error {
  using store_error::store_error;
};

/// A statement of SQLite. All functions throw `store_error`.
class sqlite_statement {
public:
  sqlite_statement(sqlite3* database, const char* sql);
  sqlite_statement(const sqlite_statement&) = delete;
  sqlite_statement& operator=(const sqlite_statement&) = delete;
  ~sqlite_statement();

  sqlite_statement& bind(int place, std::uint64_t x);
  sqlite_statement& bind(int place, const char* x);
  /// Binds the bytes of `x`, which must live until the statement has run.
  sqlite_statement& bind(int place, const std::string& x);

  /// Whether there is a row.
  bool step();
  /// Runs the statement, which can then run again with other values.
  void run();
  /// Ends a search, so that the statement can run again with other values.
  void reset();

  std::uint64_t number(int column) const;
  std::string blob(int column) const;

private:
  friend class kept_statements;

  void check(int code) const;

  sqlite3* database_;
  sqlite3_stmt* statement_ = nullptr;
};

/// Frequent statements, as preparing one takes longer than running it. One thread at a time. Must
/// be destroyed before the database is closed.
class kept_statements {
public:
  /// Resets the statement, also after an error.
  using in_use = std::unique_ptr<sqlite_statement, void (*)(sqlite_statement*)>;

  explicit kept_statements(sqlite3* database) : database_(database) {}

  /// @param sql a literal, whose statement is not in use
  in_use of(const char* sql);

private:
  sqlite3* database_;
  std::map<const char*, sqlite_statement> known_;
};

/// Runs statements without values and results.
void execute_sql(sqlite3* database, const char* sql);

} // namespace nacre
