#pragma once

#include <cstdint>

namespace nacre {

/// Version of the messages, log entries and snapshots that a node understands. Each level includes
/// the lower ones. Add one when the previous release can't read what this one writes.
///
/// Nodes exchange the numbers, so these never change. Peers and data folders may have one without a
/// name.
enum class wire_level : std::uint32_t {
  /// Nothing is known or stored.
  none = 0,
  release_0_3 = 18,
};

/// The level of the previous release. Links with a lower one are refused, so every member has it.
inline constexpr wire_level baseline_level = wire_level::release_0_3;

/// The level of this release.
inline constexpr wire_level node_level = wire_level::release_0_3;

} // namespace nacre
