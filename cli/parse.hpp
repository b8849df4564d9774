#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/command.hpp"
#include "config/command_line.hpp"

namespace nacre::cli {

using words = std::vector<std::string>;

/// A command with its arguments and options, as the user typed them.
struct parsed {
  const command* what = nullptr;
  /// By the name of the argument or the long name of the option. A flag has the value `true`.
  std::map<std::string, std::string> values = {};
  /// The options of a node, for commands about this machine.
  command_line node = {};
};

/// Whether the line is left to the node, whatever commands there are.
bool has_only_options(const words& line);

/// Adds the word `list` if the line has only the name of a group of commands, as in `nacre users`.
words with_list(const command_table& table, words line);

/// Finds the command in the words after `nacre`. Its common options may stand before it, and those
/// of a node before commands about this machine.
/// @returns null if the line has only options, which start a node
/// @throws failure if there is no such command
const command* find_command(const command_table& table, const words& line);

/// Reads the arguments and options of the command in `line`. @throws failure
parsed parse(const command& what, const words& line);

} // namespace nacre::cli
