#include "import/read_sql.hpp"

#include <algorithm>

#include "config/config_error.hpp"
#include "import/sql_lexer.hpp"
#include "import/sql_statements.hpp"

namespace nacre {

namespace {

constexpr auto join_the_files = ". Join the SQL files into one, with any USE statement first, or "
                                "remove this file if it is not for Nacos";

bool has_columns(const sql_database& tables, const std::string& table, std::string_view a,
                 std::string_view b) {
  auto found = tables.find(table);
  return found != tables.end() && found->second.has_column(a) && found->second.has_column(b);
}

/// Applications have tables with the same names, so only columns are evidence.
bool has_nacos_configs(const sql_database& tables) {
  auto configs = tables.find("config_info");
  return (configs != tables.end() && !configs->second.has_any_column()
          && (configs->second.problem || configs->second.outside_update != 0))
         || has_columns(tables, "config_info", "data_id", "content")
         || has_columns(tables, "tenant_info", "kp", "tenant_id");
}

/// Whether nothing in it differs from Nacos, as in a file that only adds users.
bool may_be_part_of_nacos(const sql_database& tables) {
  return !tables.empty() && std::ranges::all_of(tables, [](auto& x) {
    auto columns = nacos_columns(x.first);
    bool is_imported = !columns.empty();
    columns.emplace_back("id"); // Nacos 2.4.0
    return is_imported && x.second.has_only(columns) && !x.second.problem;
  });
}

bool changes_other_rows(const sql_database& tables) {
  return std::ranges::any_of(
    tables, [](auto& x) { return x.second.outside_update != 0 || x.second.outside_deletion != 0; });
}

/// Whether it may continue tables for Nacos that don't name their database.
bool may_be_patch(const sql_database& tables) {
  return may_be_part_of_nacos(tables) && changes_other_rows(tables);
}

/// Such a part only counts if the user has named it, or if it continues a file for Nacos.
bool is_part_of_nacos(const sql_databases::value_type& x, const sql_neighbours* folder) {
  auto& [name, tables] = x;
  if (!folder || (folder->database && name.empty()))
    return may_be_part_of_nacos(tables);
  if (folder->database == name)
    return may_be_part_of_nacos(tables) || changes_other_rows(tables)
           || std::ranges::any_of(tables, [](auto& table) {
                return table.second.problem && !table.second.has_any_column();
              });
  return folder->database == "" && may_be_patch(tables);
}

bool has_rows(const sql_database& tables) {
  return changes_other_rows(tables) || std::ranges::any_of(tables, [](auto& x) {
           return !x.second.rows.empty() || x.second.problem;
         });
}

[[noreturn]] void refuse_two_databases(const std::string& a, const std::string& b) {
  throw import_error("it has rows for Nacos in two databases, " + in_quotes(a) + " and "
                     + in_quotes(b)
                     + ". Dump only one of them, or, if they are the same, start the file with "
                       "its USE statement");
}

/// Null if there is none.
sql_databases::value_type* database_of_nacos(sql_databases& all, const sql_neighbours* folder) {
  bool has_configs = std::ranges::any_of(all, [](auto& x) { return has_nacos_configs(x.second); });
  bool are_unnamed = all.contains("") && has_nacos_configs(all.at(""));
  sql_databases::value_type* found = nullptr;
  for (auto& x : all) {
    if (are_unnamed && !x.first.empty() && may_be_patch(x.second))
      refuse_two_databases("", x.first);
    if (!(has_configs ? has_nacos_configs(x.second) : is_part_of_nacos(x, folder))
        || (found && !has_rows(x.second)))
      continue;
    if (found && has_rows(found->second))
      refuse_two_databases(found->first, x.first);
    found = &x;
  }
  return found;
}

/// Each file is read by itself, so its statements must not depend on the rows of others. A deletion
/// is harmless in the first one: it makes room for its own rows.
void refuse_dependent(const sql_database& tables, bool follows_another) {
  for (auto& [name, table] : tables)
    if (auto line = table.outside_update != 0 || !follows_another ? table.outside_update
                                                                  : table.outside_deletion;
        line != 0)
      throw import_error(line, std::string("the statement changes rows that are not in this file")
                                 + join_the_files);
}

/// A schema has no configurations and at most one user. A file that adds configurations has no
/// definition and no accounts.
bool is_complete_dump(sql_database& tables) {
  auto configs = tables.find("config_info");
  if (configs == tables.end())
    return false;
  bool is_defined = !configs->second.defined.empty();
  if (configs->second.rows.empty())
    return is_defined && tables["users"].rows.size() > 1;
  return is_defined || (!tables["users"].rows.empty() && !tables["roles"].rows.empty());
}

/// Merging would bring back what was removed between the two, and nothing says which is newer.
void refuse_second_dump(const std::string& database, sql_neighbours& folder) {
  // Every PostgreSQL database has the schema `public`, so that name identifies none.
  auto is_unnamed = [](const std::string& x) { return x.empty() || x == "public"; };
  for (auto& [other, file] : folder.dumps)
    if (other == database || is_unnamed(other) || is_unnamed(database))
      throw import_error("it is a second complete dump, after " + printable(file)
                         + ". Keep only the newest one in the folder. If they are of different "
                           "databases, import each file by its own path");
  folder.dumps.emplace(database, folder.file);
}

/// A second dump of roles or permissions may be meant to revoke some, but merging can only add.
/// Complete dumps of different databases are merged.
void refuse_second_table_of_rights(sql_database& tables, sql_neighbours& folder) {
  bool are_complete = !tables["users"].rows.empty() && folder.referring.roles.empty()
                      && folder.referring.permissions.empty();
  for (std::string name : {"roles", "permissions"}) {
    auto& table = tables[name];
    if (!table.rows.empty() && !folder.filled.insert(name).second && !table.defined.empty()
        && !are_complete)
      throw import_error(table.rows.front().line,
                         "an earlier file has the table " + name + " too" + join_the_files);
  }
}

/// The result for a file of a folder in which no database counts as that of Nacos.
std::optional<import_set> only_a_note(const sql_databases& all) {
  std::optional<import_set> set;
  if (std::ranges::any_of(all, [](auto& x) { return may_be_part_of_nacos(x.second); }))
    set.emplace().note(
      "it is left out, with its users and roles, as it may belong to an application"
      + std::string(join_the_files));
  return set;
}

void refuse_packed(sql_input& input) {
  auto start = input.ahead(sizeof "PGDMP");
  if (start.starts_with("PGDMP"))
    throw import_error("it is an archive of pg_dump. Convert it with pg_restore -f - FILE");
  if (start.starts_with("\x1F\x8B") || start.starts_with("PK\3\4"))
    throw import_error("it is compressed. Unpack it first");
}

} // namespace

std::optional<import_set> read_sql(const byte_source& source, const sql_limits& limits,
                                   sql_neighbours* folder) {
  sql_input input([&](char* buffer, std::size_t size) {
    limits.check_time();
    return source(buffer, size);
  });
  refuse_packed(input);
  sql_databases all;
  sql_doubts doubts;
  try {
    doubts = run_sql(input, limits, all);
  } catch (const import_error&) {
    // The file of an application may be for any database system.
    if (database_of_nacos(all, folder) || input.mentions_configs())
      throw;
  }
  auto* found = database_of_nacos(all, folder);
  if (doubts.cut_off_at != 0)
    throw import_error(doubts.cut_off_at,
                       "the dump lacks its end. If you have shortened it on purpose, "
                       "add the line -- Dump completed");
  if (folder)
    folder->has_tables = folder->has_tables || found;
  if (!found)
    return folder ? only_a_note(all) : std::nullopt;
  auto* tables = &found->second;
  if (folder && is_complete_dump(*tables))
    refuse_second_dump(found->first, *folder);
  refuse_dependent(*tables, folder && folder->database);
  // DataGrip names the database only in rows, so the file of an empty table lacks the name.
  if (folder && has_nacos_configs(*tables)
      && (!folder->database || !found->first.empty() || has_rows(*tables)))
    folder->database = found->first;
  if (folder)
    refuse_second_table_of_rights(*tables, *folder);
  // A leftover role in a complete dump must not go to a user of another database.
  bool refers_to_others = folder && !has_nacos_configs(*tables);
  referring_rows referring;
  auto result =
    read_nacos_tables(*tables, limits, refers_to_others ? folder->referring : referring);
  add_referring_rows(result, referring);
  if (doubts.guessed_at != 0)
    result.notes.insert(result.notes.begin(), "line " + std::to_string(doubts.guessed_at)
                                                + ": the file is read as MySQL, but "
                                                + two_meanings_of_backslash);
  for (auto& [name, other] : all)
    if (&other != tables && !other.empty())
      result.note(name.empty() ? "the tables outside of its database for Nacos are left out"
                               : "the database " + printable(name) + " is left out");
  return result;
}

std::optional<import_set> read_sql(std::string_view bytes, const sql_limits& limits) {
  auto source = [&bytes](char* buffer, std::size_t size) {
    auto count = bytes.copy(buffer, size);
    bytes.remove_prefix(count);
    return count;
  };
  return read_sql(source, limits);
}

} // namespace nacre
