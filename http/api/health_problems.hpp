#pragma once

#include <string>
#include <vector>

#include "http/api/problems.hpp"

namespace nacre {

/// Adds an error if only this node can't reach the instances that it checks.
void add_health_problems(std::vector<problem>& all, const node_context& node,
                         const std::string& self);

} // namespace nacre
