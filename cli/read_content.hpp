#pragma once

#include <string>

namespace nacre::cli {

/// The bytes of a file, or of standard input if `file` is empty or `-`. @throws failure
std::string read_content(const std::string& file);

/// Whether a pipe or a file on standard input has unread bytes. Neither reads nor waits.
bool has_unread_input();

} // namespace nacre::cli
