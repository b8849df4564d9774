#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "actors/base/ticket.hpp"
#include "actors/runtime/local_message.hpp"
#include "protocol/wire/replicated_change.hpp"

/// Changes of replicated data:
///
///   change_keeper ── propose ──► store ── entries_committed ──► state_publisher
///                                      ◄─ published_up_to ─────
namespace nacre {

/// Asks all nodes to agree on a change. `answer` is completed once queries on this node return it.
struct propose {
  replicated::command what;
  /// Name and address of the caller; empty for the node itself.
  std::string by;
  ticket_ptr answer;
  /// All nodes find out that the change is needed, but only the leader proposes it.
  bool by_leader_only = false;
  /// Applies `replicated::newest_rules`. Never set it by default: these rules also end logins, and
  /// say that a prompt or skill has passed its review.
  bool wants_new_rules = false;
  /// The versions that the caller has seen, see `version_set::allows`. Empty for no condition.
  std::string if_version{};
  /// This node has applied all changes that were acknowledged before this one.
  bool is_confirmed = false;
  /// The outcome names the new versions, as it does with `if_version`.
  bool names_versions = false;
};

/// Committed changes are visible to queries, up to this entry of the log.
struct published_up_to {
  /// Number of the last whole state, chosen by the `store`. Messages with an older one are ignored.
  std::uint64_t showing = 0;
  std::uint64_t index = 0;
};

/// Committed changes, in the order in which all nodes apply them.
struct entries_committed {
  struct effect {
    outcome done;
    std::optional<replicated::change> change;
    std::string by;
    /// Set if the change was requested on this node.
    ticket_ptr answer;
    /// The next effect is published only when this one is visible.
    bool is_step = false;
    /// The Raft log index, or 0 if the effect comes from a snapshot.
    std::uint64_t index = 0;
  };
  std::deque<effect> effects;
  /// These changes replace the whole state.
  bool is_whole_state = false;
  /// The reply once they are visible to queries.
  published_up_to when_seen;
};

/// INTERNAL: the changes that were published last are visible to queries.
struct part_is_seen {};

/// Sets one switch on this node only, until a switch changes on all nodes. Goes to the
/// `state_publisher`.
struct set_local_switch {
  std::string entry;
  std::string value;
  ticket_ptr answer;
};

} // namespace nacre
