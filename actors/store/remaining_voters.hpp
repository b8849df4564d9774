#pragma once

#include <string>

#include "actors/node_context.hpp"

namespace nacre {

/// Why the other members could not commit writes if this node stopped now, for operators. Empty if
/// they could, or if this node runs alone. Any thread.
std::string why_others_cant_write(const node_context& node);

} // namespace nacre
