#pragma once

#include <cstdint>
#include <map>

#include "actors/store/store_rules.hpp"

namespace nacre::test {

/// How often the stores of this thread have taken each path.
std::map<store_path, std::uint64_t>& store_paths_taken();

} // namespace nacre::test
