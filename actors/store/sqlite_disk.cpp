#include "actors/store/sqlite_disk.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

#include "actors/store/file_owner.hpp"
#include "actors/store/sealed_row.hpp"
#include "actors/store/sqlite_statement.hpp"
#include "actors/store/sqlite_transaction.hpp"

namespace nacre {

namespace {

namespace fs = std::filesystem;

/// Identify the file type and the version of its tables.
constexpr int application_id = 0x4e414352; // "NACR"
constexpr int format_version = 1;

/// The size of the parts in which a snapshot is written.
constexpr std::size_t state_part_bytes = 512 * 1024;

/// The parts of snapshot n have the numbers from n * `parts_max` on.
constexpr std::uint64_t parts_max = 1 << 24;

/// Written with every transaction.
struct progress_row {
  /// The number of transactions so far.
  std::uint64_t count = 0;
  std::uint64_t term = 0;
  raft::member_id vote = raft::nobody;
  std::uint64_t last_index = 0;
  std::uint64_t commit = 0;

  auto fields() { return std::tie(count, term, vote, last_index, commit); }
};

struct state_row {
  raft::position last;
  std::uint64_t generation = 0;
  std::uint64_t size = 0;
  raft::membership members;

  auto fields() { return std::tie(last, generation, size, members); }
};

struct identity_row {
  raft::member_id self = raft::nobody;
  std::uint64_t group = 0;

  auto fields() { return std::tie(self, group); }
};

struct level_row {
  std::uint32_t level = 0;

  auto fields() { return std::tie(level); }
};

struct mark_row {
  std::uint64_t count = 0;

  auto fields() { return std::tie(count); }
};

std::string error_text() { return std::strerror(errno); }

} // namespace

void sqlite_disk::close_database::operator()(sqlite3* x) const { sqlite3_close_v2(x); }

// --- the file ---

sqlite_disk::sqlite_disk(const std::string& folder)
  : file_((fs::path(folder) / "store.db").string()) {
  for (auto& path : {folder, file_, file_ + "-wal", file_ + "-shm", file_ + ".mark"})
    if (auto problem = foreign_owner(path); !problem.empty())
      throw store_error(path + " can't be used: " + problem);
  try {
    open();
  } catch (const store_in_use& failed) {
    throw store_in_use(file_ + " can't be used: " + failed.what());
  } catch (const store_error& failed) {
    throw store_error(file_ + " can't be used: " + failed.what());
  }
}

sqlite_disk::~sqlite_disk() {
  if (mark_ >= 0)
    close(mark_);
}

sqlite_disk::database_ptr sqlite_disk::open_file(const std::string& name) {
  sqlite3* opened = nullptr;
  auto flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX;
  auto code = sqlite3_open_v2(name.c_str(), &opened, flags, nullptr);
  database_ptr database(opened);
  if (code != SQLITE_OK)
    throw store_error(sqlite3_errstr(code));
  return database;
}

void sqlite_disk::open() {
  database_ = open_file(file_);
  run("PRAGMA locking_mode=EXCLUSIVE");
  try {
    run("BEGIN EXCLUSIVE; COMMIT");
  } catch (const disk_full&) { // the store is new, and locked nevertheless
    roll_back();
  } catch (const store_error& failed) {
    if (sqlite3_errcode(database_.get()) == SQLITE_BUSY)
      throw store_in_use("another process uses it");
    throw;
  }
  auto number = [this](const char* sql) {
    sqlite_statement x(database_.get(), sql);
    x.step();
    return x.number(0);
  };
  auto id = number("PRAGMA application_id");
  auto format = number("PRAGMA user_version");
  bool is_new = id == 0 && is_empty();
  if (!is_new && id != application_id)
    throw store_error("it is not a nacre store");
  if (!is_new && format != format_version)
    throw store_error("it has format " + std::to_string(format)
                      + ", but this version of nacre only reads format "
                      + std::to_string(format_version));
  copies_.emplace(database_.get(), in_use_, file_);
  configs_.emplace(database_.get(), in_use_);
  mark_ = ::open((file_ + ".mark").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (mark_ < 0)
    throw store_error(file_ + ".mark: " + error_text());
  try {
    create_tables();
  } catch (const disk_full&) {
    // The first transaction tries again. Until then, a node can do without its disk.
  }
}

bool sqlite_disk::is_empty() const {
  sqlite_statement tables(database_.get(), "SELECT count(*) FROM sqlite_master");
  tables.step();
  return tables.number(0) == 0;
}

/// Creates missing tables: all of them in a new store, some in a store of an earlier version.
void sqlite_disk::create_tables() {
  run("PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL");
  if (is_empty()) {
    auto sql = "BEGIN;"
               "CREATE TABLE meta (key TEXT PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID;"
               "CREATE TABLE log (position INTEGER PRIMARY KEY, entry BLOB NOT NULL);"
               "CREATE TABLE state (part INTEGER PRIMARY KEY, bytes BLOB NOT NULL);"
               "PRAGMA application_id="
               + std::to_string(application_id)
               + ";PRAGMA user_version=" + std::to_string(format_version) + ";COMMIT";
    try {
      run(sql.c_str());
    } catch (...) {
      roll_back();
      throw;
    }
  }
  configs_->create_tables();
  has_all_tables_ = true;
}

void sqlite_disk::run(const char* sql) const { execute_sql(database_.get(), sql); }

/// Does nothing if SQLite has already done it.
void sqlite_disk::roll_back() const {
  sqlite3_exec(database_.get(), "ROLLBACK", nullptr, nullptr, nullptr);
}

template <class Work>
void sqlite_disk::transaction(Work work) {
  std::lock_guard guard(in_use_);
  if (!has_all_tables_)
    create_tables();
  sqlite_transaction changes(database_.get());
  auto next = progress_;
  ++next.count;
  work(next);
  put_meta("progress", to_row(progress_row{next.count, next.vote.term, next.vote.vote,
                                           next.last_index, next.commit}));
  changes.commit();
  progress_ = next;
  auto mark = to_row(mark_row{progress_.count});
  // This doesn't wait for the disk, and may fail: see `marked_count`.
  [[maybe_unused]] auto written = pwrite(mark_, mark.data(), mark.size(), 0);
}

void sqlite_disk::put_meta(const char* key, const std::string& value) {
  sqlite_statement(database_.get(), "INSERT OR REPLACE INTO meta VALUES (?, ?)")
    .bind(1, key)
    .bind(2, value)
    .run();
}

std::optional<std::string> sqlite_disk::meta(const char* key) const {
  sqlite_statement found(database_.get(), "SELECT value FROM meta WHERE key = ?");
  found.bind(1, key);
  return found.step() ? std::optional(found.blob(0)) : std::nullopt;
}

// --- reading ---

/// Returns the minimum number of transactions that the database must contain. If the end of its WAL
/// is damaged, SQLite silently drops the transactions there, although they may have been
/// acknowledged. A separate file therefore counts them.
std::uint64_t sqlite_disk::marked_count() const {
  std::string bytes(to_row(mark_row{}).size(), '\0');
  if (pread(mark_, bytes.data(), bytes.size(), 0) != static_cast<ssize_t>(bytes.size()))
    return 0;
  try {
    return from_row<mark_row>(std::move(bytes), "the mark").count;
  } catch (const store_error&) {
    return 0; // the machine failed during a write
  }
}

std::optional<stored_contents> sqlite_disk::load() {
  try {
    std::optional<stored_contents> found;
    {
      std::lock_guard guard(in_use_);
      found = load_checked();
    }
    if (found && has_all_tables_)
      found->lacks = configs_->gap();
    return found;
  } catch (const store_error& failed) {
    throw store_error(file_ + " can't be used: " + failed.what());
  }
}

std::optional<stored_contents> sqlite_disk::load_checked() {
  if (is_empty() && marked_count() == 0)
    return std::nullopt;
  // The `store` checks the contents of configurations later, and can fetch them again.
  for (auto sql :
       {"PRAGMA quick_check(meta)", "PRAGMA quick_check(log)", "PRAGMA quick_check(state)"})
    if (sqlite_statement check(database_.get(), sql); !check.step() || check.blob(0) != "ok")
      throw store_error("it is damaged: " + check.blob(0));
  auto identity = meta("identity");
  auto progress = meta("progress");
  auto state = meta("state");
  auto marked = marked_count();
  if (!identity && !progress && !state && marked == 0)
    return std::nullopt;
  if (!identity || !progress || !state)
    throw store_error("it is damaged: a part is missing");
  auto row = from_row<progress_row>(*progress, "the progress");
  if (row.count < marked)
    throw store_error("it is damaged: " + std::to_string(marked)
                      + " transactions were written, but it contains " + std::to_string(row.count));
  progress_ = {row.count, {row.term, row.vote}, row.last_index, row.commit};
  auto who = from_row<identity_row>(*identity, "the identity");
  auto base = from_row<state_row>(*state, "the state");
  stored_contents found;
  found.identity = {who.self, who.group};
  if (auto level = meta("level")) // older data folders have none
    found.level =
      std::min(node_level, static_cast<wire_level>(from_row<level_row>(*level, "the level").level));
  found.member.vote = progress_.vote;
  found.member.commit = progress_.commit;
  found.member.base = base.last;
  found.member.members = base.members;
  found.state = load_state(base.generation, base.size);
  found.member.entries = load_entries(base.last);
  auto last = base.last.index + found.member.entries.size();
  if (last != progress_.last_index)
    throw store_error("it is damaged: the log ends at " + std::to_string(last) + " instead of "
                      + std::to_string(progress_.last_index));
  generation_ = base.generation;
  return found;
}

std::string sqlite_disk::load_state(std::uint64_t generation, std::uint64_t size) const {
  std::string bytes;
  sqlite_statement parts(database_.get(),
                         "SELECT bytes FROM state WHERE part >= ? AND part < ? ORDER BY part");
  parts.bind(1, generation * parts_max).bind(2, (generation + 1) * parts_max);
  while (parts.step())
    bytes += unsealed(parts.blob(0), "a part of the state");
  if (bytes.size() != size)
    throw store_error("it is damaged: the state is incomplete");
  return bytes;
}

std::vector<raft::entry> sqlite_disk::load_entries(raft::position base) const {
  std::vector<raft::entry> entries;
  sqlite_statement rows(database_.get(), "SELECT position, entry FROM log ORDER BY position");
  for (auto before = base; rows.step();) {
    if (rows.number(0) <= base.index)
      continue;
    auto x = from_row<raft::entry>(rows.blob(1), "an entry of the log");
    if (x.at.index != before.index + 1 || rows.number(0) != x.at.index || x.at.term < before.term)
      throw store_error("it is damaged: an entry of the log is missing");
    before = x.at;
    entries.push_back(std::move(x));
  }
  return entries;
}

// --- writing ---

void sqlite_disk::found(const store_identity& identity, const raft::membership& members,
                        std::uint64_t left) {
  auto known = is_empty() ? std::nullopt : meta("identity");
  bool is_left = left != 0 && known && from_row<identity_row>(*known, "the identity").group == left;
  if (progress_.last_index != 0 && !is_left)
    throw store_error("it contains the log of another group");
  transaction([&](progress& next) {
    next.vote = {};
    next.commit = 0;
    next.last_index = 0;
    run("DELETE FROM log");
    run("DELETE FROM state");
    run("DELETE FROM meta WHERE key = 'level'");
    configs_->remove_all();
    put_meta("identity", to_row(identity_row{identity.self, identity.group}));
    put_meta("state", to_row(state_row{{}, 0, 0, members}));
  });
  configs_->reload();
}

void sqlite_disk::write(const raft::disk_round& round) {
  auto generation = generation_;
  transaction([&](progress& next) {
    next.commit = round.commit;
    if (round.vote)
      next.vote = *round.vote;
    if (round.state) {
      ++generation;
      for (std::size_t part = 0; part < state_parts(*round.state); ++part)
        put_part(*round.state, part, generation);
      install(*round.state, generation);
      run("DELETE FROM log");
      next.last_index = round.state->last.index;
    }
    if (round.entries.empty())
      return;
    auto first = round.entries.front().at.index;
    if (first <= next.last_index)
      sqlite_statement(database_.get(), "DELETE FROM log WHERE position >= ?").bind(1, first).run();
    sqlite_statement insert(database_.get(), "INSERT INTO log VALUES (?, ?)");
    for (auto& x : round.entries) {
      auto row = to_row(x);
      insert.bind(1, x.at.index).bind(2, row).run();
    }
    next.last_index = round.entries.back().at.index;
  });
  generation_ = generation;
}

void sqlite_disk::write_level(wire_level level) {
  transaction([&](progress&) { put_meta("level", to_row(level_row{std::to_underlying(level)})); });
}

std::size_t sqlite_disk::state_parts(const raft::state_image& state) const {
  return std::max<std::size_t>(1, (state.bytes->size() + state_part_bytes - 1) / state_part_bytes);
}

void sqlite_disk::write_state_part(const raft::state_image& state, std::size_t part) {
  bool is_last = part + 1 == state_parts(state);
  transaction([&](progress&) {
    put_part(state, part, generation_ + 1);
    if (!is_last)
      return;
    install(state, generation_ + 1);
    sqlite_statement(database_.get(), "DELETE FROM log WHERE position <= ?")
      .bind(1, state.last.index)
      .run();
  });
  if (is_last)
    ++generation_;
}

void sqlite_disk::put_part(const raft::state_image& state, std::size_t part,
                           std::uint64_t generation) {
  if (part == 0) // remove an incomplete snapshot
    sqlite_statement(database_.get(), "DELETE FROM state WHERE part >= ?")
      .bind(1, generation * parts_max)
      .run();
  auto bytes = sealed(state.bytes->substr(part * state_part_bytes, state_part_bytes));
  sqlite_statement(database_.get(), "INSERT INTO state VALUES (?, ?)")
    .bind(1, generation * parts_max + part)
    .bind(2, bytes)
    .run();
}

void sqlite_disk::install(const raft::state_image& state, std::uint64_t generation) {
  put_meta("state", to_row(state_row{state.last, generation, state.bytes->size(), state.members}));
  sqlite_statement(database_.get(), "DELETE FROM state WHERE part < ?")
    .bind(1, generation * parts_max)
    .run();
}

bool sqlite_disk::overwrite_freed_pages(bool overwrites) {
  std::lock_guard guard(in_use_);
  sqlite_statement setting(database_.get(), "PRAGMA secure_delete");
  bool before = setting.step() && setting.number(0) != 0;
  setting.reset();
  run(overwrites ? "PRAGMA secure_delete=ON" : "PRAGMA secure_delete=OFF");
  return before;
}

void sqlite_disk::make_room() {
  auto empty_wal = [this] {
    std::lock_guard guard(in_use_);
    copies_->checkpoint();
  };
  auto before = overwrite_freed_pages(false); // that would need room in the WAL
  try {
    do
      empty_wal();
    while (configs_->drop_excess_history());
  } catch (const store_error&) {
    // The caller already knows that the disk is full.
  }
  overwrite_freed_pages(before);
}

std::uint64_t sqlite_disk::size() const {
  std::error_code failed;
  std::uint64_t bytes = 0;
  for (auto name : {file_, file_ + "-wal"})
    if (auto size = fs::file_size(name, failed); !failed)
      bytes += size;
  return bytes;
}

bool sqlite_disk::is_sound() const {
  try {
    sqlite_statement check(database_.get(), "PRAGMA integrity_check(1)");
    return check.step() && check.blob(0) == "ok";
  } catch (const damaged_file&) {
    return false;
  }
}

void sqlite_disk::copy_to(const std::string& file) const {
  sqlite_statement(database_.get(), "VACUUM INTO ?").bind(1, file.c_str()).run();
}

} // namespace nacre
