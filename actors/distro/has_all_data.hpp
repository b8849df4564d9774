#pragma once

#include "actors/distro/cluster_context.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// Whether queries return all data that this node should have. Any thread.
inline bool has_all_data(const node_context& node) {
  return node.store.is_shown && !node.sites.is_loading && (!node.cluster || node.cluster->serves());
}

/// Whether this node can't reach most members that may be running. Any thread.
inline bool is_cut_off(const node_context& node) {
  return node.cluster && node.cluster->now()->is_cut_off();
}

/// Whether instances may only seem to be missing: they are still registering after a start, or are
/// on nodes that this one can't reach. Any thread.
inline bool may_lack_instances(const node_context& node, steady_time now) {
  return node.warming_up(now) || is_cut_off(node);
}

} // namespace nacre
