#pragma once

#include "config/placeholders.hpp"

#include <string>
#include <string_view>

namespace nacre {

/// Says how configurations get from the database of Nacos into this node, because a node without
/// them looks as if they were lost. Empty if Nacos uses no database with these settings.
/// @param is_standalone whether the settings say so. A cluster of Nacos has another default
std::string database_warning(const placeholder_lookup& settings, bool is_standalone);

/// For a new node that has nothing to import.
inline constexpr std::string_view remedy_for_database =
  "name a dump of that database in nacre.import.initial. To start empty, remove the settings of "
  "the database, such as spring.sql.init.platform or SPRING_DATASOURCE_PLATFORM";

} // namespace nacre
