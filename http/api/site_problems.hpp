#pragma once

#include <string>
#include <vector>

#include "http/api/problems.hpp"

namespace nacre {

/// Adds this node's problems with joined sites. Their texts name no namespace, because every user
/// may read them.
void add_site_problems(std::vector<problem>& all, const node_context& node,
                       const std::string& self);

} // namespace nacre
