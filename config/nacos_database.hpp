#pragma once

#include "config/placeholders.hpp"

#include <string>

namespace nacre {

/// Says how configurations get from the database of Nacos into this node, because a node without
/// them looks as if they were lost. Empty if Nacos uses no database with these settings.
/// @param is_standalone whether the settings say so. A cluster of Nacos has another default
std::string database_warning(const placeholder_lookup& settings, bool is_standalone);

} // namespace nacre
