#pragma once

#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/configs/config_entry.hpp"
#include "protocol/model/service_metadata.hpp"

/// The data that an import has read, before any check. Pure, any thread.
namespace nacre {

/// A source can't be read completely. `what()` is one line without contents or passwords.
class import_error : public std::runtime_error {
public:
  using std::runtime_error::runtime_error;
  import_error(std::size_t line, const std::string& why)
    : std::runtime_error("line " + std::to_string(line) + ": " + why) {}
};

struct imported_config {
  std::string content{};
  std::string encrypted_key{};
  /// An empty value removes a detail, and missing ones stay.
  config_details details{};
  /// Why it can't be imported. Empty if it can.
  std::string problem{};
  /// It comes from Nacos' data folder.
  bool is_copy = false;
  // For `nacre apply`:
  /// The folder no longer has it.
  bool is_removed = false;
  /// The `seen_version`s that the folder has recorded for it, separated by commas.
  std::string seen{};
};

struct imported_user {
  /// Empty for the entry of an LDAP user.
  std::string password_hash{};
  std::set<std::string> roles{};
};

struct imported_permission {
  std::string role;
  std::string resource;
  std::string action;

  friend auto operator<=>(const imported_permission&, const imported_permission&) = default;
};

struct import_set {
  /// By id. One without a name is only created if it is missing, with its id as name.
  std::map<std::string, namespace_record> namespaces;
  std::map<config_key, imported_config> configs;
  /// By name.
  std::map<std::string, imported_user> users;
  std::set<imported_permission> permissions;
  /// Sentences about what was left out or adapted.
  std::vector<std::string> notes;
  /// An SQL file had tables of Nacos. So an empty set is not due to a wrong path.
  bool has_read_tables = false;

  bool empty() const {
    return namespaces.empty() && configs.empty() && users.empty() && permissions.empty();
  }

  /// Keeps only the first notes, and says so.
  void note(std::string text);

  /// Adds a later source. Its contents win, and details that it lacks stay.
  void merge(import_set later);
};

/// The bodies of the requests that import `x`, each with about `bytes_max` bytes at most. Leaves
/// out the notes, and configurations with a problem.
std::vector<std::string> import_requests(import_set x, std::size_t bytes_max);

/// Reads one of these. @throws import_error
import_set read_import_request(std::string_view json);

} // namespace nacre
