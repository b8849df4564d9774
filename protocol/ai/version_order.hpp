#pragma once

#include <string_view>

namespace nacre::ai {

/// Compares as Semantic Versioning does, and also versions such as `v9` or `2024-11-05`.
bool is_lower_version(std::string_view a, std::string_view b);

} // namespace nacre::ai
