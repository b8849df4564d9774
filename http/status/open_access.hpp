#pragma once

#include <string>
#include <vector>

#include "http/status/problems.hpp"

namespace nacre {

/// The ways in which this node may admit callers that the Nacos it replaces has refused.
std::vector<problem> open_access_problems(const node_context& node, const std::string& self);

} // namespace nacre
