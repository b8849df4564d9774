#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <string>

#include <sqlite3.h>

#include "actors/store/config_archive.hpp"
#include "actors/store/sqlite_statement.hpp"
#include "actors/store/store_disk.hpp"

namespace nacre::test {

enum class disk_write : std::uint8_t { round, snapshot, configs };

/// A disk in memory that survives restarts of a node and can fail.
class memory_disk final : public store_disk {
public:
  std::optional<stored_contents> load() override {
    if (!is_full)
      check();
    if (contents_.identity.self == raft::nobody)
      return std::nullopt;
    contents_.lacks = archive_ ? archive_->archive.gap() : config_gap();
    return contents_;
  }

  void found(const store_identity& identity, const raft::membership& members,
             std::uint64_t left = 0) override {
    check(disk_write::round);
    auto& member = contents_.member;
    bool keeps_log = member.base.index != 0 || !member.entries.empty();
    if (keeps_log && (left == 0 || contents_.identity.group != left))
      throw store_error("it keeps a log");
    contents_ = {identity, {{}, {}, members, {}, 0}, {}};
    if (archive_) {
      sqlite3_commit_hook(archive_->database, nullptr, nullptr);
      archive_->archive.remove_all();
      archive_->archive.reload();
    }
  }

  void write(const raft::disk_round& x) override {
    check(disk_write::round);
    auto& member = contents_.member;
    member.commit = x.commit;
    if (x.state) {
      member.base = x.state->last;
      member.members = x.state->members;
      member.entries.clear();
      contents_.state = *x.state->bytes;
    }
    if (x.vote)
      member.vote = *x.vote;
    if (!x.entries.empty()) {
      auto first = x.entries.front().at.index;
      std::erase_if(member.entries, [&](const raft::entry& e) { return e.at.index >= first; });
      member.entries.insert(member.entries.end(), x.entries.begin(), x.entries.end());
    }
    ++rounds;
  }

  void write_level(wire_level level) override {
    check();
    contents_.level = level;
  }

  void write_state_part(const raft::state_image& x, std::size_t part) override {
    check(disk_write::snapshot);
    if (part + 1 < state_parts(x))
      return;
    if (before_compaction)
      before_compaction(x);
    auto& member = contents_.member;
    member.base = x.last;
    member.members = x.members;
    contents_.state = *x.bytes;
    std::erase_if(member.entries, [&](const raft::entry& e) { return e.at.index <= x.last.index; });
    ++states;
  }

  std::size_t state_parts(const raft::state_image&) const override { return 2; }
  void make_room() override {}
  std::uint64_t size() const override { return contents_.state.size(); }
  std::shared_ptr<disk_copy> copy() override {
    struct empty_copy final : disk_copy {
      std::uint64_t size() const override { return 0; }
      std::string read() override { return {}; }
    };
    check();
    return std::make_shared<empty_copy>();
  }

  config_archive& configs() override {
    if (!archive_)
      archive_ = std::make_shared<memory_archive>();
    auto refuse_commit = [](void* self) {
      return static_cast<memory_disk*>(self)->refuses(disk_write::configs) ? 1 : 0;
    };
    sqlite3_commit_hook(archive_->database, refuse_commit, this);
    return archive_->archive;
  }

  bool is_used() const { return contents_.identity.self != raft::nobody; }

  /// The log and the snapshot, even if the disk fails.
  const raft::stored_member& member() const { return contents_.member; }

  /// Replaces the first part of a content, or removes it if `change` returns an empty text.
  void change_content(std::uint64_t number, const std::function<std::string(std::string)>& change) {
    config_gap gap{config_archive::end_of(number - 1), number};
    auto row = configs().rows(gap).rows.at(0);
    auto bytes = change(std::move(row.bytes));
    sqlite3_commit_hook(archive_->database, nullptr, nullptr);
    sqlite_statement(archive_->database, "DELETE FROM config WHERE place = ?")
      .bind(1, row.place)
      .run();
    if (!bytes.empty())
      sqlite_statement(archive_->database, "INSERT INTO config VALUES (?, ?)")
        .bind(1, row.place)
        .bind(2, bytes)
        .run();
  }

  /// As after a write that has found a damaged page.
  void add_spare_table() {
    sqlite3_commit_hook(archive_->database, nullptr, nullptr);
    execute_sql(archive_->database,
                "CREATE TABLE config_spare (place INTEGER PRIMARY KEY, bytes BLOB NOT NULL)");
    configs().reload();
  }

  /// The error of all operations, except for reads of configurations. Empty if the disk works.
  std::string fails;
  /// Whether reading works although `fails` is set.
  bool is_full = false;
  /// Lets single writes fail.
  std::function<bool(disk_write)> fails_write;
  /// Called before a node's own snapshot replaces the start of the log.
  std::function<void(const raft::state_image&)> before_compaction;
  std::uint64_t lives = 0;
  int rounds = 0;
  int states = 0;

private:
  void check() const {
    if (!fails.empty())
      throw store_error(fails);
  }

  bool refuses(disk_write what) const {
    return !fails.empty() || (fails_write && fails_write(what));
  }

  void check(disk_write what) const {
    if (refuses(what))
      throw store_error(fails.empty() ? "no space left" : fails);
  }

  /// Most tests need none, and creating its tables takes long.
  struct memory_archive {
    static sqlite3* open() {
      sqlite3* opened = nullptr;
      sqlite3_open(":memory:", &opened);
      return opened;
    }
    memory_archive() { archive.create_tables(); }
    ~memory_archive() { sqlite3_close_v2(database); }

    sqlite3* database = open();
    fair_lock in_use;
    config_archive archive{database, in_use};
  };

  stored_contents contents_;
  std::shared_ptr<memory_archive> archive_;
};

} // namespace nacre::test
