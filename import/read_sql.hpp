#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "import/nacos_tables.hpp"
#include "import/sql_input.hpp"
#include "protocol/import/import_set.hpp"

namespace nacre {

/// Facts about the earlier SQL files of a folder.
struct sql_neighbours {
  /// The name of the database of Nacos, which may be empty. Nothing if no file had one.
  std::optional<std::string> database;
  /// The name of the file that is being read.
  std::string file;
  /// The files with complete dumps, by the name of their database.
  std::map<std::string, std::string> dumps;
  /// Whether a file had tables of Nacos.
  bool has_tables = false;
  /// Which of the tables `roles` and `permissions` had rows.
  std::set<std::string> filled;
  /// The rows of files without configurations. The caller adds them after the last file.
  referring_rows referring;
};

/// Reads the rows that an SQL file has for the tables of Nacos. No database is involved. Any
/// thread.
/// @param folder null if the user has named this file
/// @returns nothing if the file has no table of Nacos
/// @throws import_error with the line
std::optional<import_set> read_sql(const byte_source& source, const sql_limits& limits,
                                   sql_neighbours* folder = nullptr);
std::optional<import_set> read_sql(std::string_view bytes, const sql_limits& limits);

inline constexpr std::string_view no_nacos_table = "it has no table of Nacos, such as config_info";

} // namespace nacre
