#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "cli/contexts.hpp"
#include "cli/parse.hpp"
#include "net/http_client.hpp"

namespace nacre::cli {

/// The node that a command talks to, and how it logs in.
struct server {
  http_address address;
  /// Before the paths of Nacos, as in `server.servlet.contextPath`.
  std::string context_path = "/nacos";
  /// The `Authorization` header for a node on this machine, or empty.
  std::string authorization = {};
  /// Empty: no login.
  std::string user = {};
  std::string password = {};
  /// Why this may be the wrong node, as a note for the user. Usually empty.
  std::string doubt = {};
  /// Only for a node on this machine: see `local_authorization`.
  std::optional<std::filesystem::path> data_dir = {};

  /// Host and port, for messages.
  std::string name() const { return address.host + ':' + std::to_string(address.port); }

  /// Reads the secret of a node on this machine, which changes with each start.
  /// @returns whether `authorization` has changed
  bool read_credential();
};

/// Reads `HOST`, `HOST:PORT` or a URL. @throws failure
server parse_server(const std::string& text);

/// Adds the port to each URL of a list that has none. @throws failure
std::string with_ports(const std::string& list);

/// The servers in the options of a command, in its context, or the node on this machine. Never
/// empty. @throws failure
std::vector<server> choose_servers(const parsed& options, const contexts& known);

} // namespace nacre::cli
