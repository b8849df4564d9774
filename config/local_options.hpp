#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "config/command_line.hpp"
#include "config/load_options.hpp"

namespace nacre {

/// The settings of a node on this machine, as far as a command can read them.
struct local_settings {
  options values;
  /// Whether the user named the data folder or the port. Otherwise, the node may have another one.
  bool names_folder = false;
  bool names_port = false;
  /// Why `values` lacks the settings in the properties file. Usually empty.
  std::string problem = {};
  /// The properties file, if the problem is that this user may not read it.
  std::filesystem::path denied = {};
  /// The user that the installed service runs as. Empty if this is another node.
  std::string user = {};
  /// Why the data folder may be another one. A running node can still be asked for it.
  std::string folder_problem = {};

  /// Changes to the node on this port. Another one than before has another data folder.
  void choose_port(std::uint16_t port);

  /// A note for the user if the port is only a guess. Usually empty.
  std::string doubt() const;
};

/// Finds the node that a command on this machine manages: the one that the user's options,
/// variables and current folder describe, otherwise the installed service. Doesn't check whether
/// the node could start, as its secrets may be set only for the node.
/// @param root of the machine's files
/// @throws config_error if the user's options or variables are invalid
local_settings local_options(const command_line& line, const environment& variables,
                             const std::filesystem::path& root = "/");

/// The folder as messages name it, such as `./data`.
std::string shown_folder(const std::filesystem::path& folder);

} // namespace nacre
