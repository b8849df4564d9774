#pragma once

#include <cstdint>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include "protocol/wire/raft_message.hpp"

/// Messages between the `store` actors of a cluster. Each one may get lost, or arrive twice or in
/// the wrong order. Pure, any thread.
namespace nacre {

/// The state of a store, sent at a fixed interval.
struct store_hello {
  /// `host:port` of all members as the sender lists them, sorted. None if it is about to stop. Only
  /// itself if it waits for a member with data, so that no founder counts it.
  std::vector<std::string> members;
  /// Whether its log is empty. Its group, if it has one, may not have started yet.
  bool is_blank = false;
  /// The leader of its group, if it knows one.
  raft::member_id leader = raft::nobody;

  auto fields() { return std::tie(members, is_blank, leader); }
};

/// How complete the contents of configurations on a store's disk are.
struct content_report {
  /// It is still looking for contents that it lacks, or fetching them.
  bool is_loading = false;
  /// The log index of the state to which this report applies.
  std::uint64_t state_at = 0;
  /// The number of current contents that it lacks.
  std::uint64_t missing = 0;
  bool lacks_history = false;

  auto fields() { return std::tie(is_loading, state_at, missing, lacks_history); }
};

struct store_hello_with_report {
  store_hello hello;
  content_report contents;

  auto fields() { return std::tie(hello, contents); }
};

/// Asks stores without data to form this group.
struct store_offer {
  raft::membership members;

  auto fields() { return std::tie(members); }
};

/// A message for the Raft core of one member.
struct store_raft {
  raft::member_id to = raft::nobody;
  std::uint64_t term = 0;
  raft::body body;

  auto fields() { return std::tie(to, term, body); }
};

/// Asks the leader to commit these encoded `replicated::request`s. There is no answer: the sender
/// repeats them until they appear in its log.
struct store_request {
  std::vector<std::string> requests;

  auto fields() { return std::tie(requests); }
};

/// Asks the leader for the index that a read starting now must wait for (dissertation §6.4).
struct store_read {
  std::uint64_t id = 0;

  auto fields() { return std::tie(id); }
};

/// The read must wait until everything up to `index` is applied.
struct store_read_answer {
  std::uint64_t id = 0;
  std::uint64_t index = 0;

  auto fields() { return std::tie(id, index); }
};

/// Changes of configurations that a store lacks on its disk.
struct config_gap {
  /// The place of the last row that it has.
  std::uint64_t after = 0;
  /// The number of the last change that it lacks. 0 if it lacks none.
  std::uint64_t until = 0;

  auto fields() { return std::tie(after, until); }
  bool empty() const { return until == 0; }
  friend bool operator==(const config_gap&, const config_gap&) = default;
};

/// A part of a content, or a change in the history, as the disk stores it.
struct config_row {
  std::uint64_t place = 0;
  std::string bytes;

  auto fields() { return std::tie(place, bytes); }
};

/// Asks for rows of the gap: those of one content, or of the history. The snapshots of Raft don't
/// contain them, because there can be many.
struct store_config_request {
  config_gap gap;

  auto fields() { return std::tie(gap); }
};

struct store_config_answer {
  /// The gap for which the rows were requested.
  config_gap gap;
  /// The first rows in the gap. Empty if there are none.
  std::vector<config_row> rows;

  auto fields() { return std::tie(gap, rows); }
};

struct store_message {
  /// The sender's group. 0: none.
  std::uint64_t group = 0;
  /// The sender.
  raft::member_id from = raft::nobody;
  /// The index is part of the format, so add new messages at the end.
  std::variant<store_hello, store_offer, store_raft, store_request, store_read, store_read_answer,
               store_config_request, store_config_answer, store_hello_with_report>
    what;

  auto fields() { return std::tie(group, from, what); }
};

} // namespace nacre
