#pragma once

#include <string>
#include <string_view>

namespace nacre::cli {

/// Describes a permission in words, such as `read everything in the namespace production`.
/// @param resource such as `production:*:*` @param action `r`, `w` or `rw`
std::string permission_text(std::string_view resource, std::string_view action);

} // namespace nacre::cli
