#pragma once

#include <functional>
#include <string>

#include "actors/node_context.hpp"
#include "protocol/model/watch_pattern.hpp"

namespace nacre {

/// Calls `f` with each key that a pattern matches, as the client knows it, until it returns false.
/// Services need a publisher, and configurations a formal version. `f` runs under a lock. Any
/// thread.
void for_each_watched(const node_context& node, const watch_pattern& x,
                      const std::function<bool(std::string)>& f);

} // namespace nacre
