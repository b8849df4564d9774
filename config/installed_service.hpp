#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "config/load_options.hpp"

namespace nacre {

/// The node that runs as a service of this machine.
struct installed_service {
  /// How the systemd unit starts the node.
  node_start start;
  /// The user that the service runs as.
  std::string user;
  /// Why `start` is not what the unit says, but what that of the package says. Usually empty.
  std::string problem = {};
  /// The path of a file with variables has a specifier, such as `%E`, so `start` lacks them.
  bool lacks_variables = false;
};

/// Reads the unit with all changes by `systemctl edit`. If there is only the configuration of a
/// service, it is the one that the package describes.
/// @param root of the machine's files
/// @returns null if no node is installed
std::optional<installed_service> find_installed_service(const std::filesystem::path& root = "/");

} // namespace nacre
