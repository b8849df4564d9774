#pragma once

#include "cli/command.hpp"

namespace nacre {

/// Adds the commands that need parts of a node, which `cli/` can't use.
void add_app_commands(cli::command_table& table);

} // namespace nacre
