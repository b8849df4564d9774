#pragma once

#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "http/status/problems.hpp"

namespace nacre {

/// Adds the problems of the Raft group and of the replicated data.
/// @param self the address of this node
void add_store_problems(std::vector<problem>& all, const node_context& node,
                        const std::string& self);

/// Why replicated writes fail at the moment. Empty if they work. A node is ready without them, as
/// clients that send heartbeats don't need them.
std::string replication_problem(const node_context& node);

/// The remedy for the problem `member-down`.
std::string remedy_for_stopped(const node_context& node, const std::string& member);

} // namespace nacre
