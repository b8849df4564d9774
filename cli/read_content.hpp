#pragma once

#include <optional>
#include <string>

namespace nacre::cli {

/// The bytes of a file, or of standard input if `file` is empty or `-`. @throws failure
std::string read_content(const std::string& file);

/// Decodes a text file to UTF-8 without a byte order mark. Nothing if it is not text.
std::optional<std::string> content_of_file(std::string bytes);

/// Reads a file and decodes it with `content_of_file`. @throws failure
std::string read_text(const std::string& file);

/// Whether standard input is a file with content, or a pipe that may still deliver some. Neither
/// reads nor waits.
bool may_have_input();

} // namespace nacre::cli
