#pragma once

#include <string>

namespace nacre::cli {

/// The bytes of a file, or of standard input if `file` is empty or `-`. @throws failure
std::string read_content(const std::string& file);

/// The same as UTF-8, without a byte order mark. @throws failure
std::string read_text(const std::string& file);

/// Whether standard input is a file with content, or a pipe that may still deliver some. Neither
/// reads nor waits.
bool may_have_input();

} // namespace nacre::cli
