#include "import/read_path.hpp"

#include <algorithm>

#include "import/local_files.hpp"
#include "import/nacos_folder.hpp"
#include "import/read_sql.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

namespace fs = std::filesystem;

/// Puts a name in front of the errors and notes of `read`.
template <class Read>
import_set with_name(const std::string& name, Read read) {
  import_set set = naming_errors(name, read);
  for (auto& text : set.notes)
    text.insert(0, name + ": ");
  return set;
}

bool has_extension(const fs::path& file, std::string_view extension) {
  return equals_ignore_case(file.extension().string(), extension);
}

/// Database images also unpack files such as `dump.sql.gz`, so leaving these out would surprise.
bool is_packed_sql(const fs::path& file) {
  constexpr std::string_view endings[] = {".bz2", ".gz", ".xz", ".zip", ".zst"};
  return has_extension(file.stem(), ".sql")
         && std::ranges::any_of(endings, [&](auto x) { return has_extension(file, x); });
}

import_set read_archive(const fs::path& file, const import_place& place) {
  std::vector<packed_file> files;
  std::vector<ignored_file> ignored;
  if (auto why = read_zip_files(read_bytes(file, archive_bytes_max), files, ignored))
    throw import_error(*why);
  auto set = read_loose_files(std::move(files), place, true);
  for (auto& x : ignored)
    set.note(x.path + " is left out: " + x.why);
  return set;
}

/// A file at the top of a folder. The SQL file of an application may lie next to that of Nacos.
import_set read_source(const fs::path& file, const import_place& place, sql_neighbours& others) {
  if (is_packed_sql(file))
    throw import_error("it is compressed. Unpack it first");
  if (has_extension(file, ".zip"))
    return read_archive(file, place);
  others.file = file.filename().string();
  auto set = read_sql(open_bytes(file), {import_bytes_max}, &others);
  if (!set)
    set.emplace().note("it is left out: " + std::string(no_nacos_table));
  return std::move(*set);
}

bool is_source(const std::string& path) {
  return has_extension(path, ".sql") || has_extension(path, ".zip") || is_packed_sql(path);
}

/// Why a file of a folder that is no export is not read. Empty if it is.
/// @param has_sql such a folder also has the settings and secrets of a database
std::string_view why_not_read(const std::string& path, bool has_sql) {
  if (auto why = why_no_config(path); !why.empty())
    return why;
  if (is_source(path))
    return !path.contains('/') ? "" : "SQL files and archives in subfolders are not read";
  return has_sql && type_by_name(path) == "text"
           ? "next to SQL files, a configuration needs an extension such as .yml"
           : "";
}

/// The name of an SQL file or archive and the MD5 of its content, for each configuration.
using source_contents = std::map<config_key, std::pair<std::string, std::string>>;

/// Nothing says which of two dumps or exports is newer, or which one is meant.
void refuse_second_content(source_contents& known, const std::string& file, const import_set& set) {
  for (const auto& [key, x] : set.configs) {
    auto md5 = hex_md5(x.content);
    if (auto& first = known.try_emplace(key, file, md5).first->second; first.second != md5)
      throw import_error(first.first + " and " + file + " have different contents for "
                         + shortened(key.text(), 512)
                         + ". Keep only one of them in the folder, or import them one by one");
  }
}

/// SQL files and archives come first, as other files are meant to replace their contents.
import_set read_folder(const fs::path& folder, const import_place& place) {
  auto paths = list_files(folder);
  bool is_export = std::ranges::any_of(paths, is_export_metadata);
  bool has_sql = std::ranges::any_of(paths, [](auto& x) { return has_extension(x, ".sql"); });
  import_set set;
  sql_neighbours others;
  source_contents contents;
  auto add_source = [&](const std::string& path) {
    auto found = with_name(path, [&] { return read_source(folder / path, place, others); });
    refuse_second_content(contents, path, found);
    set.merge(std::move(found));
  };
  std::vector<packed_file> files;
  std::size_t bytes = 0;
  for (auto& path : paths) {
    if (!is_valid_utf8(path))
      set.note(path + " is left out: its name is not UTF-8");
    else if (auto why = is_export ? "" : why_not_read(path, has_sql); !why.empty())
      set.note(path + " is left out: " + std::string(why));
    else if (is_source(path) && !path.contains('/'))
      add_source(path);
    else
      bytes += files.emplace_back(read_file_in(folder, path)).content.size();
    if (bytes > import_bytes_max)
      throw import_error("its files have more than " + std::to_string(import_bytes_max) + " bytes");
  }
  add_referring_rows(set, others.referring);
  set.merge(read_loose_files(std::move(files), place, false));
  set.has_read_tables = others.has_tables;
  return set;
}

bool is_archive(const fs::path& file) {
  std::error_code missing;
  if (!fs::is_regular_file(file, missing)) // a pipe can only be read once
    return false;
  char start[2] = {};
  open_bytes(file)(start, sizeof start);
  return has_extension(file, ".zip") || std::string_view(start, sizeof start) == "PK";
}

import_set read_any(const fs::path& path, const import_place& place) {
  std::error_code missing;
  if (path != "-" && fs::is_directory(path, missing)) {
    for (auto& data : {path, path / "data"})
      if (is_nacos_folder(data))
        return read_nacos_folder(data, import_bytes_max);
    return read_folder(path, place);
  }
  if (path != "-" && is_archive(path))
    return read_archive(path, place);
  if (type_by_name(path.filename().string()) != "text")
    return read_loose_files({{path.filename().string(), read_bytes(path, packed_file_bytes_max)}},
                            place, false);
  auto set = read_sql(open_bytes(path), {import_bytes_max});
  if (!set)
    throw import_error(std::string(no_nacos_table)
                       + (has_extension(path, ".sql")
                            ? ""
                            : ". If it is a configuration, use nacre configs publish"));
  set->has_read_tables = true;
  if (!place.namespace_id.empty() || !place.group.empty())
    set->note("its rows name their namespaces and groups, so -n and -g have no effect");
  return std::move(*set);
}

/// Clients may use a namespace that nobody has created, but the user has asked for this one.
void add_named_namespace(import_set& set, const import_place& place) {
  auto id = normal_namespace(place.namespace_id);
  if (id != default_namespace
      && std::ranges::any_of(set.configs, [&](auto& x) { return x.first.namespace_id == id; }))
    set.namespaces.try_emplace(id, namespace_record{id, {}, {}});
}

} // namespace

import_set read_path(const fs::path& path, const import_place& place) {
  auto set = with_name(path == "-" ? "standard input" : path.string(),
                       [&] { return read_any(path, place); });
  add_named_namespace(set, place);
  if (std::ranges::any_of(set.configs, [](auto& x) { return x.first.group == "mcp-server"; }))
    set.note("if MCP servers have DIRECT addresses, enter them again: they are not included");
  return set;
}

} // namespace nacre
