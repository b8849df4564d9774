#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "actors/base/ticket.hpp"
#include "actors/runtime/local_message.hpp"
#include "actors/runtime/status.hpp"

/// Messages for supervision and for the admin endpoint.
namespace nacre {

/// INTERNAL: restart a failed child. `child` is its index.
struct respawn_child {
  std::size_t child = 0;
};

/// Selects the members of numerous kinds that a caller may see. Null if the caller may read all
/// namespaces.
using member_filter = std::function<bool(const named_child&)>;

/// Asks the `inspector` for a report on all actors, or on one.
struct inspect {
  /// Only this actor, with its details.
  std::optional<std::uint64_t> id;
  /// Only actors of this kind. Empty for all kinds.
  std::string kind;
  /// Only actors whose key contains this.
  std::string key;
  /// Only the children of this actor.
  std::optional<std::uint64_t> parent;
  std::size_t offset = 0;
  std::size_t limit = 1000;
  /// With a filter, only its members have details: those of other actors can name any service.
  member_filter may_see;
  /// Completed with `ec::none` and the JSON as text.
  ticket_ptr answer;
};

/// Asks the `inspector` for the whole tree. Of numerous kinds, the report has the totals, and only
/// a few members: some of those that were active or failed last.
struct outline_actors {
  /// Members of numerous kinds that were active last. They are asked how busy they are.
  std::vector<named_child> active;
  member_filter may_see;
  /// Completed with `ec::none` and the JSON as text.
  ticket_ptr answer;
};

/// Asks the `inspector` to update `actor_loads`.
struct measure_actors {};

/// Asks the `inspector` to make an actor fail, and to report how its supervisor brings it back.
struct restart_actor {
  std::uint64_t id = 0;
  /// The answer has to go back through another node.
  bool is_relayed = false;
  /// Completed with `ec::none` and the JSON as text.
  ticket_ptr answer;
};

/// INTERNAL: look for the actor that replaces the one of a `restart_actor`.
struct await_successor {
  restart_actor order;
  const actor_kind* kind = nullptr;
  std::string key;
  std::uint64_t parent = 0;
  steady_time until{};
};

/// Asks the `inspector` for an actor by its id.
struct find_actor {
  std::uint64_t id = 0;
};

/// The response to `find_actor`.
struct found_actor {
  /// Null if there is none.
  caf::strong_actor_ptr actor;
};

} // namespace nacre
