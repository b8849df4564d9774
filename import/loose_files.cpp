#include "import/loose_files.hpp"

#include <algorithm>

#include "config/config_error.hpp"
#include "protocol/configs/config_rules.hpp"
#include "protocol/model/service_key.hpp"
#include "protocol/text/file_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

std::string_view last_part(std::string_view path) { return path.substr(path.rfind('/') + 1); }

/// The name of the folder that contains the file. Empty at the top.
std::string_view folder_of(std::string_view path) {
  auto end = path.rfind('/');
  return end == path.npos ? std::string_view() : last_part(path.substr(0, end));
}

/// As a configuration, it would show the hashes of all passwords to its readers.
bool is_dump(std::string_view text) {
  auto has = [&](std::string_view part) { return find_ignore_case(text, part) != text.npos; };
  return text.contains("config_info") && has("data_id") && has("create table ");
}

void add_file(import_set& to, const import_place& place, archived_config x) {
  config_key key{normal_namespace(place.namespace_id), std::move(x.group), std::move(x.data_id)};
  imported_config config{.encrypted_key = std::move(x.encrypted_key),
                         .details = std::move(x.details)};
  if (auto text = file_text(std::move(x.content)))
    config.content = without_byte_order_mark(*text);
  else
    config.problem = "it is not UTF-8 text. Save it as UTF-8 and try again";
  if (config.problem.empty() && is_blank(config.content))
    return to.note(key.text() + " is left out: it is empty");
  if (!to.configs.try_emplace(key, std::move(config)).second)
    throw import_error("two files would become " + key.text());
}

import_set read_with_metadata(std::vector<packed_file> files, const import_place& place) {
  auto read = read_export(std::move(files), {});
  if (auto* invalid = std::get_if<invalid_archive>(&read))
    throw import_error(invalid->why);
  auto& found = std::get<config_archive_contents>(read);
  import_set set;
  for (auto& x : found.ignored)
    set.note(x.path + " is left out: " + x.why);
  for (auto& x : found.configs)
    add_file(set, place, std::move(x));
  return set;
}

/// Projects also have a folder for each application, so only the names of groups are evidence.
bool has_group_folders(const std::vector<packed_file>& files, const import_place& place,
                       bool is_archive) {
  auto nested = std::ranges::find_if(files, [](auto& x) { return !folder_of(x.path).empty(); });
  if (nested == files.end() || place.folders_are_groups
      || std::ranges::any_of(files, [](auto& x) { return folder_of(x.path).ends_with("_GROUP"); }))
    return true;
  if (place.group.empty() && !is_archive)
    throw import_error("the folder " + in_quotes(folder_of(nested->path))
                       + " may be a group or not. Use -g GROUP to put all files into one group, or "
                         "--folders-are-groups");
  return place.group.empty();
}

} // namespace

bool is_export_metadata(std::string_view path) {
  return last_part(path) == meta_v1 || last_part(path) == meta_v2;
}

std::string_view why_no_config(std::string_view path) {
  auto name = last_part(path);
  if (is_hidden_path('/' + std::string(path)) || name.ends_with('~'))
    return "it is hidden";
  if (starts_with_ignore_case(name, "README") || name.ends_with(".md"))
    return "it is a document";
  if (name == "Dockerfile" || name.ends_with(".sh") || name.ends_with(".bat")
      || name.ends_with(".cmd"))
    return "it is a script";
  return {};
}

import_set read_loose_files(std::vector<packed_file> files, const import_place& place,
                            bool is_archive) {
  if (std::ranges::any_of(files, [](auto& x) { return is_export_metadata(x.path); }))
    return read_with_metadata(std::move(files), place);
  import_set set;
  std::erase_if(files, [&](auto& x) {
    // An export only has configurations, whatever their names are.
    bool is_exported =
      is_archive && !folder_of(x.path).empty() && place.group.empty() && !is_hidden_path(x.path);
    auto why = is_exported ? std::string_view() : why_no_config(x.path);
    if (why.empty() && type_by_name(x.path) == "text" && x.content.contains('\0')
        && !file_text(x.content))
      why = "it is not a text file";
    if (why.empty() && is_dump(x.content))
      why = "it is SQL. Import it by itself, or give it the extension .sql";
    if (!why.empty())
      set.note(x.path + " is left out: " + std::string(why));
    return !why.empty();
  });
  bool has_groups = has_group_folders(files, place, is_archive);
  for (auto& x : files) {
    std::string group(has_groups ? folder_of(x.path) : "");
    if (group.empty())
      group = place.group.empty() ? std::string(default_group) : place.group;
    add_file(set, place, {std::move(group), std::string(last_part(x.path)), std::move(x.content)});
  }
  return set;
}

} // namespace nacre
