#pragma once

#include <string>
#include <string_view>

namespace nacre::cli {

/// The lines that differ, with `-` and `+` in front, and some unchanged lines around them. Control
/// characters and invisible ones are made visible. Empty if the texts are the same.
std::string line_diff(std::string_view before, std::string_view after);

} // namespace nacre::cli
