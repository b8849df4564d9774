#pragma once

#include <cstdint>

namespace nacre {

/// Version of the messages, log entries and snapshots that a node understands. Each level includes
/// the lower ones. Add one when the previous release can't read what this one writes.
///
/// Nodes exchange the numbers, so these never change. A newer peer may report one without a name.
enum class wire_level : std::uint32_t {
  /// Release 0.1.0 (00b1da0), which reports no level.
  first = 0,
  /// Links in both directions, removed members, causes of removals, and rules in requests.
  two_way_links = 1,
  /// Users, roles and permissions.
  users = 2,
  /// Configurations.
  configs = 3,
  /// Reasons and ends of overrides, queries of the history, and numbers of clients (2a0ce84).
  operations = 4,
  /// Members report whether they are drained.
  drain_state = 5,
  /// Calls of the admin API that another node answers, and queries of differences.
  relayed_calls = 6,
  /// Bridges to Nacos.
  bridges = 7,
  /// Reviews, gray labels, messages and details of configurations, and client metrics (d74f86b8).
  reviews = 8,
  /// Accounts of outside users, and releases of MCP servers and agents as one change.
  accounts = 9,
  /// Joined sites and mirrors.
  sites = 10,
  /// Members report the level of the cluster (8bfcd704).
  cluster_level = 11,
  /// Stores report which contents they lack, and answer requests for single contents.
  content_reports = 12,
  /// Members report whether they have warmed up, can write, and reach each other.
  node_reports = 13,
  /// Members report their clocks and failing writes, and forward heartbeats of all live clients.
  node_conditions = 14,
  /// Mirrors of whole namespaces, finished bridges, and the users that a bridge has copied.
  moves = 15,
  /// The import at the first start, and further administrators.
  imports = 16,
  /// Rollouts of configurations.
  rollouts = 17,
};

/// The level of the previous release. Links with a lower one are refused, so every member has it.
inline constexpr wire_level baseline_level = wire_level::rollouts;

/// The level of this release.
inline constexpr wire_level node_level = wire_level::rollouts;

} // namespace nacre
