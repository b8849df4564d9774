#pragma once

#include <algorithm>
#include <memory>
#include <string>

#include <sqlite3.h>

#include "actors/store/config_archive.hpp"
#include "actors/store/store_disk.hpp"

namespace nacre::test {

/// A disk in memory that survives restarts of a node and can fail.
class memory_disk final : public store_disk {
public:
  std::optional<stored_contents> load() override {
    if (!is_full)
      check();
    if (contents_.identity.group == 0)
      return std::nullopt;
    contents_.lacks = archive_ ? archive_->archive.gap() : config_gap();
    return contents_;
  }

  void found(const store_identity& identity, const raft::membership& members,
             std::uint64_t left = 0) override {
    check();
    auto& member = contents_.member;
    bool keeps_log = member.base.index != 0 || !member.entries.empty();
    if (keeps_log && (left == 0 || contents_.identity.group != left))
      throw store_error("it keeps a log");
    contents_ = {identity, {{}, {}, members, {}, 0}, {}};
    archive_.reset();
  }

  void write(const raft::disk_round& x) override {
    check();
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

  void write_state_part(const raft::state_image& x, std::size_t part) override {
    check();
    if (part + 1 < state_parts(x))
      return;
    auto& member = contents_.member;
    member.base = x.last;
    member.members = x.members;
    contents_.state = *x.bytes;
    std::erase_if(member.entries, [&](const raft::entry& e) { return e.at.index <= x.last.index; });
    ++states;
  }

  std::size_t state_parts(const raft::state_image&) const override { return 2; }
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
    check();
    if (!archive_)
      archive_ = std::make_shared<memory_archive>();
    return archive_->archive;
  }

  /// The error of all operations. Empty if the disk works.
  std::string fails;
  /// Whether reading works although `fails` is set.
  bool is_full = false;
  std::uint64_t lives = 0;
  int rounds = 0;
  int states = 0;

private:
  void check() const {
    if (!fails.empty())
      throw store_error(fails);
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
