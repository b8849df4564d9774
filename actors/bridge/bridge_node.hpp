#pragma once

#include <string>
#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// How often the actors of bridges look for changes, and whether they have to take over a bridge.
/// Without any bridge, they sleep.
inline constexpr milliseconds bridge_interval{100};
inline constexpr milliseconds idle_bridge_interval{1'000};

/// The ids of all namespaces that were created in nacre or have content. Clients can use a
/// namespace that nobody has created, and Nacos doesn't list such a one.
std::vector<std::string> namespaces_in_use(const node_context& node);

/// Whether this node knows everything that it should copy.
inline bool is_ready_for_bridges(const node_context& node) {
  return node.bridges.network && why_no_bridges(node) == obstacle::none;
}

} // namespace nacre
