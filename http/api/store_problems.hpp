#pragma once

#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "http/api/problems.hpp"

namespace nacre {

/// Adds the problems of the Raft group and of the replicated data.
/// @param self the address of this node
void add_store_problems(std::vector<problem>& all, const node_context& node,
                        const std::string& self);

} // namespace nacre
