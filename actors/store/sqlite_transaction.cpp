#include "actors/store/sqlite_transaction.hpp"

#include <sqlite3.h>

#include "actors/store/sqlite_statement.hpp"

namespace nacre {

namespace {

void reserve_pages(sqlite3* database) {
  int page_bytes = 4096; // SQLite's default, which all stores have
  sqlite_statement pages(database, "PRAGMA page_count");
  pages.step();
  auto bytes = static_cast<sqlite3_int64>(pages.number(0)) * page_bytes;
  // SQLite follows the hint only with a chunk size.
  sqlite3_file_control(database, "main", SQLITE_FCNTL_CHUNK_SIZE, &page_bytes);
  if (sqlite3_file_control(database, "main", SQLITE_FCNTL_SIZE_HINT, &bytes) == SQLITE_IOERR_WRITE)
    throw disk_full(sqlite3_errstr(SQLITE_FULL));
}

} // namespace

sqlite_transaction::sqlite_transaction(sqlite3* database) : database_(database) {
  execute_sql(database_, "BEGIN IMMEDIATE");
}

sqlite_transaction::~sqlite_transaction() {
  if (sqlite3_get_autocommit(database_) == 0)
    sqlite3_exec(database_, "ROLLBACK", nullptr, nullptr, nullptr);
}

void sqlite_transaction::commit() {
  reserve_pages(database_);
  execute_sql(database_, "COMMIT");
}

} // namespace nacre
