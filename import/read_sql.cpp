#include "import/read_sql.hpp"

#include <algorithm>

#include "config/config_error.hpp"
#include "import/nacos_tables.hpp"
#include "import/sql_statements.hpp"

namespace nacre {

namespace {

/// Applications have tables with the same names, so only columns and other tables are evidence.
bool is_of_nacos(const sql_database& tables) {
  auto has = [&](const std::string& table, std::string_view a, std::string_view b) {
    auto found = tables.find(table);
    return found != tables.end() && found->second.has_column(a) && found->second.has_column(b);
  };
  auto configs = tables.find("config_info");
  bool is_unreadable =
    configs != tables.end() && configs->second.problem && !configs->second.has_any_column();
  bool has_only_imported =
    std::ranges::all_of(tables, [](auto& x) { return !nacos_columns(x.first).empty(); });
  return is_unreadable || has("config_info", "data_id", "content")
         || has("tenant_info", "kp", "tenant_id")
         || (has_only_imported
             && (has("roles", "username", "role") || has("permissions", "role", "resource")));
}

bool has_rows(const sql_database& tables) {
  return std::ranges::any_of(tables,
                             [](auto& x) { return !x.second.rows.empty() || x.second.problem; });
}

/// Null if there is none.
sql_database* database_of_nacos(sql_databases& all) {
  sql_databases::value_type* found = nullptr;
  for (auto& x : all) {
    if (!is_of_nacos(x.second) || (found && !has_rows(x.second)))
      continue;
    if (found && has_rows(found->second))
      throw import_error("it has rows for Nacos in two databases, " + in_quotes(found->first)
                         + " and " + in_quotes(x.first) + ". Dump only one of them");
    found = &x;
  }
  return found ? &found->second : nullptr;
}

void refuse_packed(sql_input& input) {
  auto start = input.ahead(sizeof "PGDMP");
  if (start.starts_with("PGDMP"))
    throw import_error("it is an archive of pg_dump. Convert it with pg_restore -f - FILE");
  if (start.starts_with("\x1F\x8B") || start.starts_with("PK\3\4"))
    throw import_error("it is compressed. Unpack it first");
}

} // namespace

std::optional<import_set> read_sql(byte_source source, std::size_t bytes_max) {
  sql_input input(std::move(source));
  refuse_packed(input);
  sql_databases all;
  try {
    run_sql(input, bytes_max, all);
  } catch (const import_error&) {
    // The file of an application may be for any database system.
    if (database_of_nacos(all) || input.mentions_configs())
      throw;
    return std::nullopt;
  }
  auto* tables = database_of_nacos(all);
  if (!tables)
    return std::nullopt;
  auto result = read_nacos_tables(*tables);
  for (auto& [name, other] : all)
    if (&other != tables && !other.empty())
      result.note(name.empty() ? "the tables before the first USE are left out"
                               : "the database " + printable(name) + " is left out");
  return result;
}

std::optional<import_set> read_sql(std::string_view bytes, std::size_t bytes_max) {
  auto source = [&bytes](char* buffer, std::size_t size) {
    auto count = bytes.copy(buffer, size);
    bytes.remove_prefix(count);
    return count;
  };
  return read_sql(source, bytes_max);
}

} // namespace nacre
