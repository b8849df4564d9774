#pragma once

#include <string_view>

#include "actors/distro/has_all_data.hpp"

namespace nacre {

/// Why xDS clients should use another node now. Empty if they should not. Any thread.
///
/// A node that is cut off refuses them only part of the time: long enough that they try their other
/// addresses, but they may reach no better node.
inline std::string_view why_xds_clients_must_leave(const node_context& node) {
  constexpr milliseconds period{15'000}, refusing{5'000};
  if (node.is_draining())
    return "the node is being drained";
  if (is_cut_off(node) && node.clock.steady().time_since_epoch() % period < refusing)
    return "the node can't reach most other nodes";
  return {};
}

} // namespace nacre
