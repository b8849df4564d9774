#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>

#include "protocol/wire/level.hpp"
#include "protocol/wire/store_message.hpp"
#include "raft/core.hpp"

namespace nacre {

/// The disk fails, or its contents can't be used. The text says why, and names the file.
struct store_error : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Identifies a store in its group, independently of its address.
struct store_identity {
  raft::member_id self = raft::nobody;
  /// Identifies the group. Messages between different groups are ignored.
  std::uint64_t group = 0;

  friend bool operator==(const store_identity&, const store_identity&) = default;
};

/// Everything that a data folder contains.
struct stored_contents {
  store_identity identity;
  raft::stored_member member;
  /// The snapshot that ends at `member.base`; empty if there is none.
  std::string state;
  /// The history of configurations that another node still has to send.
  config_gap lacks = {};
  /// A level that all members of the group have had.
  wire_level level = wire_level::none;
};

/// The whole store at one moment, as a file that is read in parts. One thread at a time. Dropping
/// it never waits for the disk.
class disk_copy {
public:
  virtual ~disk_copy() = default;

  virtual std::uint64_t size() const = 0;

  /// The next part, or an empty text at the end. The disk must still exist. @throws store_error
  virtual std::string read() = 0;
};

class config_archive;

/// Persistent storage for a member of the Raft group. When a call returns, its changes are on the
/// disk. If it throws `store_error`, nothing has changed. One thread at a time.
class store_disk {
public:
  virtual ~store_disk() = default;

  /// Must be called first. @returns nothing if `found` has never been called for this folder
  virtual std::optional<stored_contents> load() = 0;

  /// Starts an empty log as a member of a group. Replaces a group without log entries, or the group
  /// `left`. Throws `store_error` if there is a log of another group.
  virtual void found(const store_identity& identity, const raft::membership& members,
                     std::uint64_t left = 0) = 0;

  virtual void write(const raft::disk_round& round) = 0;

  virtual void write_level(wire_level level) = 0;

  /// Writes a part of a snapshot. Rounds can be written between the parts. The last part makes the
  /// snapshot valid, and removes the log entries that it includes.
  virtual void write_state_part(const raft::state_image& state, std::size_t part) = 0;
  /// The number of parts of a snapshot.
  virtual std::size_t state_parts(const raft::state_image& state) const = 0;

  /// Frees what it can after a write has failed for lack of space.
  virtual void make_room() = 0;

  /// The number of bytes on the disk.
  virtual std::uint64_t size() const = 0;

  /// Starts a copy. May be called from any thread. Writes never wait for its reader.
  virtual std::shared_ptr<disk_copy> copy() = 0;

  /// Contents and history of configurations. May be used from any thread.
  virtual config_archive& configs() = 0;
};

} // namespace nacre
