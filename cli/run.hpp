#pragma once

#include <optional>

#include "cli/command.hpp"

/// The commands of the program, such as `nacre services`. Most are clients of a node's HTTP API.
namespace nacre::cli {

/// Runs the command in the arguments of the program, and prints its errors.
/// @param add_more see `all_commands`
/// @returns the exit status, or nothing if the arguments start a node
std::optional<int> run(int argc, const char* const* argv, void (*add_more)(command_table&));

} // namespace nacre::cli
