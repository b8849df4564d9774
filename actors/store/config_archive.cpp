#include "actors/store/config_archive.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <mutex>

#include <sqlite3.h>

#include "actors/store/sealed_row.hpp"
#include "actors/store/sqlite_transaction.hpp"
#include "protocol/configs/named_content.hpp"

namespace nacre {

namespace {

/// The parts of the content of change n, and then the change itself, have the places from
/// n * `places` on.
constexpr std::uint64_t places = 64;
constexpr std::uint64_t event_place = places - 1;

/// On a full disk, a transaction must fit into the space that the WAL already has.
constexpr std::uint64_t excess_step_bytes = 1024 * 1024;

std::optional<config_event> event_in(std::string row) {
  try {
    return from_row<config_event>(std::move(row), "a change");
  } catch (const store_error&) {
    return std::nullopt;
  }
}

std::string text_of(const config_key& x) {
  return x.namespace_id + '\2' + x.group + '\2' + x.data_id;
}

/// @param key from `text_of`
std::string namespace_in(const std::string& key) { return key.substr(0, key.find('\2')); }

std::uint64_t sum_of_history(sqlite3* database) {
  sqlite_statement sum(database, "SELECT sum(bytes) FROM config_history_size");
  return sum.step() ? sum.number(0) : 0;
}

bool has_spare_table(sqlite3* database) {
  return sqlite_statement(database, "SELECT 1 FROM sqlite_master WHERE name = 'config_spare'")
    .step();
}

} // namespace

config_archive::config_archive(sqlite3* database, fair_lock& in_use)
  : database_(database), in_use_(in_use), statements_(database) {}

void config_archive::create_tables() {
  execute_sql(database_,
              "CREATE TABLE IF NOT EXISTS config (place INTEGER PRIMARY KEY, bytes BLOB NOT NULL);"
              "CREATE TABLE IF NOT EXISTS config_history (key BLOB, number INTEGER, at INTEGER,"
              " bytes INTEGER, PRIMARY KEY (key, number)) WITHOUT ROWID;"
              "CREATE TABLE IF NOT EXISTS config_gap (id INTEGER PRIMARY KEY, after INTEGER,"
              " until INTEGER);"
              "CREATE TABLE IF NOT EXISTS config_history_size (number INTEGER PRIMARY KEY,"
              " bytes INTEGER)");
  counted_bytes_ = sum_of_history(database_);
  is_damaged_ = has_spare_table(database_);
  try {
    execute_sql(database_, "CREATE INDEX IF NOT EXISTS config_history_by_number"
                           " ON config_history (number)");
  } catch (const disk_full&) {
    // Only `latest` is slow without it. The next start tries again.
  }
}

void config_archive::reload() {
  std::lock_guard guard(in_use_);
  counted_bytes_ = sum_of_history(database_);
  is_damaged_ = has_spare_table(database_);
}

template <class Work>
void config_archive::transaction(Work work) {
  std::lock_guard guard(in_use_);
  try {
    try_transaction(work);
  } catch (const damaged_file&) {
    execute_sql(
      database_,
      "CREATE TABLE IF NOT EXISTS config_spare (place INTEGER PRIMARY KEY, bytes BLOB NOT NULL)");
    is_damaged_ = true;
    try_transaction(work);
  }
}

template <class Work>
void config_archive::try_transaction(Work work) {
  sqlite_transaction changes(database_);
  auto counted_before = counted_bytes_.load();
  try {
    work();
    changes.commit();
  } catch (...) { // not only `store_error`: memory may run out too
    counted_bytes_ = counted_before;
    throw;
  }
}

// --- writing ---

void config_archive::put_row(std::uint64_t place, const std::string& bytes) {
  statements_.of("INSERT OR REPLACE INTO config VALUES (?, ?)")
    ->bind(1, place)
    .bind(2, bytes)
    .run();
}

void config_archive::put_event(const config_event& x, const std::string& bytes) {
  put_row(x.number * places + event_place, bytes);
  auto key = text_of(x.key);
  statements_.of("INSERT OR IGNORE INTO config_history VALUES (?, ?, ?, ?)")
    ->bind(1, key)
    .bind(2, x.number)
    .bind(3, static_cast<std::uint64_t>(x.at_ms))
    .bind(4, x.before.bytes)
    .run();
  if (sqlite3_changes(database_) == 0)
    return;                                                   // the log has repeated it
  auto size = x.before.bytes + bytes.size() + 2 * key.size(); // two indexes contain the key
  statements_.of("INSERT OR IGNORE INTO config_history_size VALUES (?, ?)")
    ->bind(1, x.number)
    .bind(2, size)
    .run();
  if (sqlite3_changes(database_) > 0)
    counted_bytes_ += size;
}

void config_archive::put_content(const configs::effect& change) {
  auto first = change.content_number * places;
  std::optional<sqlite_statement> spare;
  if (change.events.empty() && is_damaged_)
    spare.emplace(database_, "INSERT OR REPLACE INTO config_spare VALUES (?, ?)");
  else if (change.events.empty())
    remove_places(first, first + event_place - 1);
  auto part_bytes = limits_.part_bytes;
  for (std::size_t at = 0; at <= change.content->size(); at += part_bytes) {
    auto part = sealed(change.content->substr(at, part_bytes));
    if (spare)
      spare->bind(1, first + at / part_bytes).bind(2, part).run();
    else
      put_row(first + at / part_bytes, part);
  }
}

void config_archive::add(const std::vector<configs::effect>& changes) {
  // Not in the transaction: SQLite refuses its writes after a read of a damaged page.
  std::vector<const configs::effect*> needed;
  for (auto& x : changes)
    if (!x.events.empty() || (x.content && !content(*x.now->version(x.content_number))))
      needed.push_back(&x);
  if (needed.empty())
    return;
  transaction([&] {
    for (auto* next : needed) {
      auto& change = *next;
      if (change.content)
        put_content(change);
      for (auto& x : change.events)
        put_event(x, to_row(x));
      if (!change.events.empty() && !is_damaged_)
        trim(change.key);
    }
    trim_total();
  });
}

/// Removes the oldest changes beyond the limits.
void config_archive::trim(const config_key& key) {
  auto text = text_of(key);
  auto sum = statements_.of("SELECT count(*), sum(bytes) FROM config_history WHERE key = ?");
  sum->bind(1, text).step();
  auto count = sum->number(0), bytes = sum->number(1);
  sum = nullptr;
  for (; count > limits_.events_max || bytes > limits_.bytes_max; --count) {
    auto oldest =
      statements_.of("SELECT number, bytes FROM config_history WHERE key = ? ORDER BY number");
    if (!oldest->bind(1, text).step())
      return;
    auto number = oldest->number(0);
    bytes -= oldest->number(1);
    oldest = nullptr;
    remove_event(number);
  }
}

/// Removes the oldest changes that count, whichever configuration they belong to.
void config_archive::trim_total(std::uint64_t bytes_max) {
  auto before = counted_bytes_.load();
  while (!is_damaged_ && counted_bytes_ > limits_.total_bytes_max
         && before - counted_bytes_ < bytes_max) {
    auto oldest = statements_.of("SELECT number FROM config_history_size ORDER BY number");
    if (!oldest->step())
      return;
    auto number = oldest->number(0);
    oldest = nullptr;
    remove_event(number);
  }
}

void config_archive::remove_places(std::uint64_t first, std::uint64_t last) {
  statements_.of("DELETE FROM config WHERE place BETWEEN ? AND ?")
    ->bind(1, first)
    .bind(2, last)
    .run();
}

/// Also removes the content that the change has replaced. Later changes don't need it.
void config_archive::remove_event(std::uint64_t number) {
  if (auto x = find_event(number); x && x->before)
    remove_places(x->before.number * places, x->before.number * places + event_place - 1);
  remove_places(number * places + event_place, number * places + event_place);
  statements_.of("DELETE FROM config_history WHERE number = ?")->bind(1, number).run();
  auto size = statements_.of("DELETE FROM config_history_size WHERE number = ? RETURNING bytes");
  for (size->bind(1, number); size->step();)
    counted_bytes_ -= size->number(0);
}

void config_archive::remove_before(std::int64_t ms) {
  transaction([&] {
    if (is_damaged_)
      return;
    std::vector<std::uint64_t> old;
    {
      sqlite_statement all(database_, "SELECT number FROM config_history WHERE at < ? LIMIT 10000");
      all.bind(1, static_cast<std::uint64_t>(std::max<std::int64_t>(ms, 0)));
      while (all.step())
        old.push_back(all.number(0));
    }
    for (auto number : old)
      remove_event(number);
  });
}

bool config_archive::drop_excess_history() {
  auto before = counted_bytes();
  if (before > limits_.total_bytes_max)
    transaction([this] { trim_total(excess_step_bytes); });
  return counted_bytes() < before;
}

void config_archive::remove_all() {
  execute_sql(database_, "DELETE FROM config; DELETE FROM config_history;"
                         "DELETE FROM config_history_size; DELETE FROM config_gap;"
                         "DROP TABLE IF EXISTS config_spare");
}

// --- reading ---

std::optional<std::string> config_archive::find_content(const config_version& version) const {
  auto content =
    read_parts("SELECT bytes FROM config WHERE place BETWEEN ? AND ? ORDER BY place", version);
  if (!content && is_damaged_)
    content = read_parts(
      "SELECT bytes FROM config_spare WHERE place BETWEEN ? AND ? ORDER BY place", version);
  return content;
}

std::optional<std::string> config_archive::read_parts(const char* select,
                                                      const config_version& version) const {
  std::string content;
  try {
    sqlite_statement parts(database_, select);
    parts.bind(1, version.number * places).bind(2, end_of(version.number) - 1);
    while (parts.step())
      content += unsealed(parts.blob(0), "a content");
  } catch (const store_error&) {
    return std::nullopt;
  }
  return is_content_of(version, content) ? std::optional(std::move(content)) : std::nullopt;
}

std::optional<std::string> config_archive::content(const config_version& version) const {
  std::lock_guard guard(in_use_);
  return find_content(version);
}

bool config_archive::has_content(const config_version& version) const {
  std::lock_guard guard(in_use_);
  try {
    sqlite_statement parts(database_,
                           "SELECT length(bytes) FROM config WHERE place BETWEEN ? AND ?");
    parts.bind(1, version.number * places).bind(2, end_of(version.number) - 1);
    std::uint64_t bytes = 0;
    while (parts.step())
      bytes += parts.number(0) - seal_bytes;
    if (bytes == version.bytes)
      return true;
  } catch (const store_error&) {
    // The spare table may have it.
  }
  return is_damaged_ && find_content(version);
}

std::optional<config_event> config_archive::find_event(std::uint64_t number) const {
  auto found = statements_.of("SELECT bytes FROM config WHERE place = ?");
  found->bind(1, number * places + event_place);
  return found->step() ? event_in(found->blob(0)) : std::nullopt;
}

std::optional<config_event> config_archive::event(std::uint64_t number) const {
  std::lock_guard guard(in_use_);
  return find_event(number);
}

bool config_archive::has_event(const std::string& key, std::uint64_t number) const {
  sqlite_statement found(database_, "SELECT 1 FROM config_history WHERE key = ? AND number = ?");
  return found.bind(1, key).bind(2, number).step();
}

config_history config_archive::history(const config_key& key, std::size_t offset, std::size_t limit,
                                       const std::vector<config_event>& unwritten) const {
  std::lock_guard guard(in_use_);
  auto text = text_of(key);
  config_history result;
  sqlite_statement count(database_, "SELECT count(*) FROM config_history WHERE key = ?");
  count.bind(1, text);
  if (count.step())
    result.total = count.number(0);
  // By number, the newest first. Null: it must be read from the disk.
  std::map<std::uint64_t, const config_event*, std::greater<>> changes;
  for (auto& x : unwritten)
    if (!has_event(text, x.number))
      changes.emplace(x.number, &x);
  result.total += changes.size();
  sqlite_statement newest(
    database_, "SELECT number FROM config_history WHERE key = ? ORDER BY number DESC LIMIT ?");
  newest.bind(1, text).bind(2, offset + limit);
  while (newest.step())
    changes.emplace(newest.number(0), nullptr);
  std::size_t place = 0;
  for (auto& [number, known] : changes)
    if (auto at = place++; at >= offset && at - offset < limit)
      if (auto x = known ? std::optional(*known) : find_event(number))
        result.events.push_back(std::move(*x));
  return result;
}

changed_namespaces config_archive::latest(std::size_t limit,
                                          const std::vector<config_event>& unwritten) const {
  changed_namespaces changes;
  for (const auto& x : unwritten)
    changes.emplace(x.number, x.key.namespace_id);
  std::lock_guard guard(in_use_);
  sqlite_statement newest(database_,
                          "SELECT number, key FROM config_history ORDER BY number DESC LIMIT ?");
  newest.bind(1, limit);
  while (newest.step())
    changes.emplace_hint(changes.end(), newest.number(0), namespace_in(newest.blob(1)));
  while (changes.size() > limit)
    changes.erase(std::prev(changes.end()));
  return changes;
}

// --- copying to other nodes ---

std::uint64_t config_archive::end_of(std::uint64_t number) { return number * places + event_place; }

std::uint64_t config_archive::first_in(const config_gap& gap) { return (gap.after + 1) / places; }

config_gap config_archive::gap() const {
  std::lock_guard guard(in_use_);
  sqlite_statement found(database_, "SELECT after, until FROM config_gap");
  return found.step() ? config_gap{found.number(0), found.number(1)} : config_gap{};
}

void config_archive::put_gap(const config_gap& x) {
  sqlite_statement(database_, "INSERT OR REPLACE INTO config_gap VALUES (1, ?, ?)")
    .bind(1, x.after)
    .bind(2, x.until)
    .run();
}

sound_rows config_archive::rows(const config_gap& gap) const {
  std::lock_guard guard(in_use_);
  if (is_damaged_ && first_in(gap) == gap.until) {
    auto repaired = read_rows(
      "SELECT place, bytes FROM config_spare WHERE place > ? AND place < ? ORDER BY place", gap);
    if (!repaired.rows.empty())
      return repaired;
  }
  return read_rows("SELECT place, bytes FROM config WHERE place > ? AND place < ? ORDER BY place",
                   gap);
}

sound_rows config_archive::read_rows(const char* select, const config_gap& gap) const {
  sqlite_statement found(database_, select);
  found.bind(1, gap.after).bind(2, (gap.until + 1) * places);
  sound_rows result;
  auto has_next = [&] {
    try {
      return found.step();
    } catch (const damaged_file&) {
      if (result.rows.empty())
        throw;
      return false; // the next call fails
    }
  };
  for (std::size_t bytes = 0; bytes < limits_.rows_bytes && has_next();) {
    config_row x{found.number(0), found.blob(1)};
    // The place has no checksum. One out of order would let the reader go in circles.
    auto before = result.rows.empty() ? gap.after : result.rows.back().place;
    if (x.place > before && is_intact(x.bytes)) {
      bytes += x.bytes.size();
      result.rows.push_back(std::move(x));
    } else {
      result.damaged.push_back(x.place / places);
    }
  }
  return result;
}

void config_archive::add_rows(const std::vector<config_row>& rows, const config_gap& left) {
  transaction([&] {
    // A part that is here may belong to a verified content.
    sqlite_statement part(database_, "INSERT OR IGNORE INTO config VALUES (?, ?)");
    for (auto& x : rows)
      if (x.place % places != event_place) {
        if (is_intact(x.bytes))
          part.bind(1, x.place).bind(2, x.bytes).run();
      } else if (auto event = event_in(x.bytes)) {
        put_event(*event, x.bytes);
      }
    put_gap(left);
    trim_total();
  });
}

} // namespace nacre
