#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace nacre::cli {

/// A cluster that the user has given a name.
struct context {
  std::string name;
  /// As in `--server`.
  std::string server;
  /// Empty: without login.
  std::string user = {};
  std::string password = {};
  /// A PEM file with the authorities of the server's certificate. Empty: those of this machine.
  std::string ca_file = {};
  /// PEM files with the certificate and key for servers that demand them. Both or none.
  std::string cert_file = {};
  std::string key_file = {};
};

/// This name always stands for the node on this machine.
inline constexpr std::string_view local_context = "local";

struct contexts {
  /// The name of the one that commands use.
  std::string current{local_context};
  std::vector<context> all = {};
  /// It is in use instead of `current`, and has no name that a command could pass.
  std::optional<context> of_environment = {};

  /// @throws failure if there is none with this name
  const context& find(const std::string& name) const;
};

/// The file in this user's configuration folder. Only the user can read it, as it contains
/// passwords.
std::filesystem::path contexts_file();

/// Without a file, there are no contexts. @throws failure if it can't be read
contexts load_contexts(const std::filesystem::path& file);

/// This user's contexts, with the one that `NACRE_SERVER` and the variables of its login describe.
/// @throws failure
contexts usable_contexts();

/// @throws failure
void save_contexts(const std::filesystem::path& file, const contexts& x);

} // namespace nacre::cli
