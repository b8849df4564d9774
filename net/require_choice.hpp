#pragma once

#include "config/options.hpp"

namespace nacre {

/// Stops the start of a node that is evidently meant for other machines, but would refuse them
/// because `nacos.core.auth.enabled` has no value. Call this after `choose_mode`.
/// @throws config_error with the remedy
void require_choice_of_authentication(const options& opts, bool is_in_image);

} // namespace nacre
