#pragma once

#include <cstdint>
#include <string>

#include <caf/all.hpp>

#include "actors/runtime/local_message.hpp"
#include "actors/runtime/supervisor.hpp"

namespace nacre {

/// Asks an actor for its status.
struct status_request {
  /// Whether to include `details`.
  bool detailed = false;
  /// Which children to list.
  children_query children;
  /// Only fill in the numbers. This takes no time even if the actor has many children.
  bool numbers_only = false;
};

/// The status of an actor.
struct actor_status {
  std::uint64_t id = 0;
  std::string kind;
  std::string key;
  std::uint64_t parent = 0;
  std::string summary;
  std::size_t mailbox_length = 0;
  std::uint64_t messages_handled = 0;
  std::uint32_t restarts = 0;
  std::string last_failure;
  /// `never` if none has failed.
  steady_time last_failure_at = never;
  /// See `restart_delay`.
  steady_time loops_until = never;
  std::int64_t age_ms = 0;
  /// A JSON object; empty unless asked for.
  std::string details;
  children_report children;
};

/// The interface of every actor extends this one, so that operators can walk the tree.
using status_actor = caf::typed_actor<caf::replies_to<status_request>::with<actor_status>>;

} // namespace nacre
