#pragma once

#include <vector>

#include "http/server/peer_answer.hpp"
#include "http/status/problems.hpp"

namespace nacre {

/// Adds the problems that only other nodes see, and the nodes that didn't answer.
/// @param peers their answers with the status
std::vector<problem> with_problems_of_peers(std::vector<problem> own, const peer_answers& peers,
                                            bool leads_here);

} // namespace nacre
