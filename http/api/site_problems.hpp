#pragma once

#include <string>
#include <vector>

#include "http/api/peer_answers.hpp"
#include "http/api/problems.hpp"

namespace nacre {

/// Adds this node's problems with joined sites. Their texts name no namespace, because every user
/// may read them.
void add_site_problems(std::vector<problem>& all, const node_context& node,
                       const std::string& self);

/// Adds those that only other nodes have, such as one that can't reach a site.
/// @param peers their answers with the status
void add_site_problems(std::vector<problem>& all, const std::vector<peer_answer>& peers);

} // namespace nacre
