#pragma once

#include <string>

namespace nacre::cli {

/// The bytes of a file, or of standard input if `file` is empty or `-`. @throws failure
std::string read_content(const std::string& file);

} // namespace nacre::cli
