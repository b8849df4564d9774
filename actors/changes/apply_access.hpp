#pragma once

#include <memory>

#include "actors/node_context.hpp"

namespace nacre {

/// Makes these users and permissions the current ones, also for the `caller_table`. Only for
/// `state_publisher`.
void apply_access(node_context& node, const std::shared_ptr<const access_state>& next);

} // namespace nacre
