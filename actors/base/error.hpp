#pragma once

#include <cstdint>
#include <string>

namespace nacre {

/// Why a write failed. `http/server/reply.cpp` maps the codes to the answers of the HTTP API.
enum class ec : std::uint8_t {
  none,
  /// The responsible actor failed, or the node is shutting down. The caller may try again.
  unavailable,
  /// A limit of the node is reached, for example that of services.
  limit_reached,
  /// An ephemeral instance for a persistent service, or the reverse.
  kind_conflict,
  service_not_found,
  no_such_actor,
  /// Operators may not restart this actor.
  not_restartable,
  service_exists,
  service_not_empty,
  /// A heartbeat without instance data, for an instance that is not registered.
  lease_not_found,
  namespace_not_found,
  namespace_exists,
  /// The text names the invalid value.
  illegal_value,
  /// The user is unknown, or the password is wrong.
  login_refused,
  /// The connection already watches the maximum number of patterns.
  watch_patterns_limit,
  /// The watched pattern matches too many services.
  watch_matches_limit,
  /// The configuration to replace is not the expected one.
  config_conflict,
  /// The change needs a review, its group is a mirror, or this user may not decide about the draft.
  review_refused,
  draft_not_found,
  /// A change doesn't name the versions that it replaces, see `version_set`.
  version_conflict,
};

/// The result of a write: `ec::none`, or an error with a text for the caller.
struct outcome {
  ec code = ec::none;
  std::string text;
  /// Only after a change with a condition on versions: the versions that it has left.
  std::string version{};

  bool ok() const { return code == ec::none; }
  bool is_conflict() const { return code == ec::config_conflict || code == ec::version_conflict; }
};

} // namespace nacre
