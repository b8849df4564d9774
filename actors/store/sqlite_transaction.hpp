#pragma once

struct sqlite3;

namespace nacre {

/// A transaction that is rolled back unless it is committed. Its functions throw `store_error`.
class sqlite_transaction {
public:
  explicit sqlite_transaction(sqlite3* database);
  sqlite_transaction(const sqlite_transaction&) = delete;
  sqlite_transaction& operator=(const sqlite_transaction&) = delete;
  ~sqlite_transaction();

  /// First reserves space in the database file for all new pages. Otherwise, the WAL of a full disk
  /// could never be emptied, and not even removing data would work.
  void commit();

private:
  sqlite3* database_;
};

} // namespace nacre
