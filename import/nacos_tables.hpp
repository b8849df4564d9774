#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "import/sql_table.hpp"
#include "protocol/import/import_set.hpp"

namespace nacre {

/// Rows that refer to a user or a configuration, which may be in another file of the folder.
struct referring_rows {
  /// Users and their roles.
  std::vector<std::pair<std::string, std::string>> roles;
  std::vector<imported_permission> permissions;
  /// Only those whose own file lacks the configuration.
  std::map<config_key, std::vector<std::string>> tags;
};

/// Turns the rows of Nacos' database into what Nacos would serve, except for those that it adds to
/// `referring`. Moves the contents out of `tables`. @throws import_error
import_set read_nacos_tables(sql_database& tables, const sql_limits& limits,
                             referring_rows& referring);

/// Call this once `set` has all files.
void add_referring_rows(import_set& set, const referring_rows& rows);

} // namespace nacre
