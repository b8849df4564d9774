#pragma once

#include <cstdint>

#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// Which side knows of a later heartbeat.
enum class later_heartbeat : std::uint8_t { neither, mine, theirs };

/// Describes what this node knows about the client of a record. Decides which node to believe.
struct merge_facts {
  /// This node is responsible for the client.
  bool is_responsible = false;
  /// The sender is responsible for the client.
  bool sender_is_responsible = false;
  /// A node received a heartbeat within the client's term, or the node with its connection is up.
  /// The client is alive, even if other nodes report otherwise.
  bool fresh = false;
  later_heartbeat later = later_heartbeat::neither;
  /// The client has a gRPC connection, so only its node creates versions.
  bool is_connection = false;
  /// The node with the connection is lost, and the sender is another one.
  bool owner_lost = false;
};

/// How to change the local record.
struct merge_result {
  enum class content : std::uint8_t {
    /// Keep the local content and version.
    mine,
    /// Take the content and version of the peer.
    theirs,
    /// Keep the local content, with a newer version than the peer's.
    mine_renewed,
  };
  content keep = content::mine;
  /// New state of the local record.
  record_state state = record_state::removed;
  /// Whether to send the result to the peer, whose record is outdated.
  bool notify_sender = false;

  friend bool operator==(const merge_result&, const merge_result&) = default;
};

/// The record of one node. Version 0 means that the node does not know the record.
struct merge_side {
  std::int64_t version = 0;
  record_state state = record_state::removed;
};

/// Decides what happens to a record when a peer sends its own version of it. All nodes follow the
/// same rules, so that their records become equal:
/// - The client's latest request wins. The version shows which one that is.
/// - A verdict that the client is unhealthy or gone counts, whichever node forwards it.
/// - A heartbeat within the client's term overrides a verdict. So does any later heartbeat, unless
///   the verdict is that of the responsible node.
/// Pure, any thread.
merge_result merge_record(const merge_side& mine, const merge_side& theirs,
                          const merge_facts& facts);

} // namespace nacre
