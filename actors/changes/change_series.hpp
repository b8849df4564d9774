#pragma once

#include <functional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"

namespace nacre {

/// Proposes several changes, a few at a time, and calls `at_end` with their results, in the same
/// order. Any thread.
/// @param by as in `propose`
/// @param stops_at_conflict start no more changes after a conflict. These have no result
/// @param if_versions `propose::if_version` of each change, or none
void send_series(node_context_ptr node, std::string by, std::vector<replicated::command> changes,
                 std::function<void(const std::vector<outcome>&)> at_end,
                 bool stops_at_conflict = false, std::vector<std::string> if_versions = {});

} // namespace nacre
