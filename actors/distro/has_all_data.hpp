#pragma once

#include "actors/distro/cluster_context.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// Whether queries return all data that this node should have. Any thread.
inline bool has_all_data(const node_context& node) {
  return node.store.is_shown && (!node.cluster || node.cluster->serves());
}

} // namespace nacre
