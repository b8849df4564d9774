#pragma once

#include <string>
#include <vector>

#include "actors/bridge/nacos_catalog.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// Keeps instances that are offline in Nacos offline when they move. Never changes what an operator
/// has set in nacre.
/// @param theirs all services of Nacos
/// @param link the name of the link, for histories
void copy_offline_instances(const node_context& node, const std::vector<catalog_service>& theirs,
                            const std::string& link);

} // namespace nacre
