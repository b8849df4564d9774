#pragma once

#include <string>

#include "cli/command.hpp"

namespace nacre::cli {

/// The manual page nacre(1), for `man`.
std::string man_page(const command_table& table);

/// The reference in docs/reference/commands.md.
std::string markdown_reference(const command_table& table);

} // namespace nacre::cli
