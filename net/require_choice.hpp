#pragma once

#include "config/options.hpp"

namespace nacre {

/// The refusal of a node that is evidently meant for other machines, but would refuse them because
/// `nacos.core.auth.enabled` has no value. Empty for other nodes.
std::string lack_of_choice(const options& opts, bool is_in_image);

} // namespace nacre
