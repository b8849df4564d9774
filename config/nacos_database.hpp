#pragma once

#include "config/placeholders.hpp"

#include <string>
#include <string_view>

namespace nacre {

/// The keys and variables that make Nacos use a database, separated by commas. Empty if it uses
/// none.
/// @param is_standalone whether the settings say so. A cluster of Nacos has another default
std::string database_settings(const placeholder_lookup& settings, bool is_standalone);

/// For a new node that has nothing to import.
std::string remedy_for_database(const std::string& settings);

} // namespace nacre
