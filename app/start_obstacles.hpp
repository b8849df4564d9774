#pragma once

#include <string>
#include <vector>

#include "config/options.hpp"

/// The reasons not to start that follow from the options and the machine. Finding them needs no
/// network, and writes nothing.
namespace nacre {

/// A `start_check`. @param knows_mode otherwise, the member list may still make it a member
void add_start_obstacles(std::vector<std::string>& all, const options& opts, bool knows_mode);

/// Whether the settings name a database of Nacos, and there is nothing to import instead.
bool lacks_dump(const options& opts);

std::string database_obstacle(const options& opts);

} // namespace nacre
