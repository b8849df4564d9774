#pragma once

#include "actors/distro/cluster_context.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// Whether queries return all data that this node should have. Any thread.
inline bool has_all_data(const node_context& node) {
  return node.store.is_shown && (!node.cluster || node.cluster->serves());
}

/// Whether instances may only seem to be missing: they are still registering after a start, or are
/// on nodes that this one can't reach. Members that have certainly stopped don't count. Any thread.
inline bool may_lack_instances(const node_context& node, steady_time now) {
  if (node.warming_up(now) || !node.cluster)
    return node.warming_up(now);
  auto view = node.cluster->now();
  std::size_t running = 0, reached = 0;
  for (auto& x : view->members()) {
    running += x.dead ? 0 : 1;
    reached += !x.dead && x.state == member_state::up ? 1 : 0;
  }
  return reached <= running / 2;
}

} // namespace nacre
