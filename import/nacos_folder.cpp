#include "import/nacos_folder.hpp"

#include <algorithm>

#include "import/config_zip.hpp"
#include "import/local_files.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// `GROUP/DATA_ID` of the public namespace before Nacos 3, and `NAMESPACE/GROUP/DATA_ID`.
constexpr std::string_view public_copies = "config-data", tenant_copies = "tenant-config-data";
constexpr std::string_view own_database = "derby-data";
constexpr std::string_view gray_copies[] = {
  "beta-data", "tenant-beta-data", "tag-data", "tenant-tag-data", "gray-data", "tenant-gray-data"};

bool has_folder(const std::filesystem::path& folder, std::string_view name) {
  std::error_code missing;
  return std::filesystem::is_directory(folder / name, missing);
}

imported_config read_copy(const config_key& key, packed_file file) {
  imported_config x{.content = std::move(file.content), .is_copy = true};
  if (key.data_id.starts_with("cipher-"))
    x.problem = "its name says that it is encrypted, and only the database of Nacos has the key";
  else if (!is_valid_utf8(x.content))
    x.problem = "it is not UTF-8";
  return x;
}

/// The files of the copies. The public namespace can have two.
std::multimap<config_key, std::filesystem::path> find_copies(const std::filesystem::path& folder,
                                                             import_set& set) {
  std::multimap<config_key, std::filesystem::path> all;
  for (auto top : {public_copies, tenant_copies})
    for (auto& path :
         has_folder(folder, top) ? list_files(folder / top) : std::vector<std::string>()) {
      auto parts = split(path, '/');
      if (top == public_copies)
        parts.insert(parts.begin(), "");
      if (parts.size() != 3 || !is_valid_utf8(path)) {
        set.note(std::string(top) + '/' + path
                 + " is left out: it is not a copy of a configuration");
        continue;
      }
      all.emplace(
        config_key{normal_namespace(parts[0]), std::string(parts[1]), std::string(parts[2])},
        folder / top / path);
    }
  return all;
}

} // namespace

bool is_nacos_folder(const std::filesystem::path& folder) {
  return has_folder(folder, public_copies) || has_folder(folder, tenant_copies)
         || has_folder(folder, own_database);
}

bool has_copies_after(const std::filesystem::path& folder, std::filesystem::file_time_type time) {
  try {
    import_set unused;
    std::error_code unknown;
    return std::ranges::any_of(find_copies(folder, unused),
                               [&](auto& x) { return last_write_time(x.second, unknown) > time; });
  } catch (const import_error&) {
    return false;
  }
}

import_set read_nacos_folder(const std::filesystem::path& folder, std::size_t bytes_max) {
  import_set set;
  std::size_t bytes = 0;
  for (auto& [key, file] : find_copies(folder, set)) {
    auto x = read_copy(key, read_file_in(folder, file.lexically_relative(folder)));
    bytes += x.content.size();
    if (auto [known, is_new] = set.configs.try_emplace(key, x); known->second.content != x.content)
      throw import_error(key.text() + " has different contents in " + std::string(public_copies)
                         + " and " + std::string(tenant_copies) + ". Delete one of the two files");
    if (bytes > bytes_max)
      throw import_error("its copies have more than " + std::to_string(bytes_max) + " bytes");
  }
  for (auto name : gray_copies)
    if (has_folder(folder, name) && !list_files(folder / name).empty())
      set.note("the gray versions in " + std::string(name) + " are left out");
  set.note(set.configs.empty()
             ? "Nacos has left no copies of configurations, and nacre can't read its database"
             : "the copies of Nacos have no users, descriptions or names of namespaces");
  return set;
}

} // namespace nacre
