#pragma once

#include "config/command_line.hpp"
#include "config/config_error.hpp"
#include "config/options.hpp"

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

/// Reads the options of a node at startup. Only `load_options` accesses files.
namespace nacre {

/// Variables by name.
using environment = std::map<std::string, std::string, std::less<>>;

/// The current environment of this process, with the options in JAVA_OPT.
environment process_environment();

struct loaded_options {
  /// The options, which have passed `validate`.
  options values;
  /// Lines for the log. They contain no values, because these may be secret.
  std::vector<std::string> warnings;
  /// The output of --help or --version. If it is not empty, nothing was loaded: print it and exit.
  std::string answer;
  /// Whether any source sets the mode. If not, it depends on the member list.
  bool mode_is_set = false;
};

/// Adds further reasons not to start, so that one start names all of them.
using start_check = void (*)(std::vector<std::string>& errors, const options& values,
                             bool mode_is_set);

/// Reads the options from the properties file, the environment, --set, and options with their own
/// flag. Later sources take precedence. Throws `config_error`, with a line for each problem, if
/// the settings don't allow a start.
loaded_options load_options(int argc, const char* const* argv, const environment& variables,
                            start_check check = nullptr);

/// How a node is started.
struct node_start {
  command_line line = {};
  environment variables = {};
  /// Where relative paths of its properties file start. Empty: the current folder.
  std::filesystem::path folder = {};
};

/// The properties file that this node reads, or an empty path. This user may not be able to read
/// it.
std::filesystem::path find_properties(const node_start& node);

/// Reads the options like `load_options`, but doesn't check whether the node could start.
/// @param preset the values that no source changes
options read_options(const node_start& node, const options& preset = {});

/// Returns what is missing for the cluster's secret, with advice, or an empty text. The secret has
/// no default, because anyone who knows it can change the data of all nodes.
std::string missing_identity(const cluster_options& cluster);

/// Whether the cluster's secret, or its previous one, relies on a key that everyone knows.
bool has_public_identity(const cluster_options& cluster);

/// Whether this process runs in nacre's container image.
bool runs_in_image();

/// Throws `config_error` if a value is invalid, if values contradict each other, or if a cluster
/// has no secret. Does not check the member list, which is read later.
void validate(const options& values);

} // namespace nacre
