#include "actors/store/sqlite_statement.hpp"

#include <sqlite3.h>

namespace nacre {

namespace {

[[noreturn]] void fail(int code, const std::string& why) {
  if (code == SQLITE_FULL)
    throw disk_full(why);
  if (code == SQLITE_CORRUPT)
    throw damaged_file(why);
  throw store_error(why);
}

} // namespace

sqlite_statement::sqlite_statement(sqlite3* database, const char* sql) : database_(database) {
  check(sqlite3_prepare_v2(database, sql, -1, &statement_, nullptr));
}

sqlite_statement::~sqlite_statement() { sqlite3_finalize(statement_); }

sqlite_statement& sqlite_statement::bind(int place, std::uint64_t x) {
  check(sqlite3_bind_int64(statement_, place, static_cast<sqlite3_int64>(x)));
  return *this;
}

sqlite_statement& sqlite_statement::bind(int place, const char* x) {
  check(sqlite3_bind_text(statement_, place, x, -1, SQLITE_STATIC));
  return *this;
}

sqlite_statement& sqlite_statement::bind(int place, const std::string& x) {
  check(sqlite3_bind_blob64(statement_, place, x.data(), x.size(), SQLITE_STATIC));
  return *this;
}

bool sqlite_statement::step() {
  auto code = sqlite3_step(statement_);
  if (code != SQLITE_ROW && code != SQLITE_DONE)
    check(code);
  return code == SQLITE_ROW;
}

void sqlite_statement::run() {
  step();
  reset();
}

void sqlite_statement::reset() { check(sqlite3_reset(statement_)); }

std::uint64_t sqlite_statement::number(int column) const {
  return static_cast<std::uint64_t>(sqlite3_column_int64(statement_, column));
}

std::string sqlite_statement::blob(int column) const {
  auto data = static_cast<const char*>(sqlite3_column_blob(statement_, column));
  auto size = sqlite3_column_bytes(statement_, column);
  return data ? std::string(data, static_cast<std::size_t>(size)) : std::string();
}

void sqlite_statement::check(int code) const {
  if (code != SQLITE_OK && code != SQLITE_ROW && code != SQLITE_DONE)
    fail(code, sqlite3_errmsg(database_));
}

kept_statements::in_use kept_statements::of(const char* sql) {
  auto& found = known_.try_emplace(sql, database_, sql).first->second;
  return {&found, [](sqlite_statement* x) { sqlite3_reset(x->statement_); }};
}

void execute_sql(sqlite3* database, const char* sql) {
  char* text = nullptr;
  auto code = sqlite3_exec(database, sql, nullptr, nullptr, &text);
  if (code == SQLITE_OK)
    return;
  std::string why = text ? text : sqlite3_errmsg(database);
  sqlite3_free(text);
  fail(code, why);
}

} // namespace nacre
