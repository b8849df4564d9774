#include "import/resource_zip.hpp"

#include <algorithm>
#include <map>

#include "import/config_zip.hpp"
#include "protocol/syntax/skill_header.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/file_text.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/letters.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

error invalid_upload(std::string text) {
  return {400, result_code::parameter_validate_error, std::move(text)};
}

error unpack(std::string_view bytes, std::size_t bytes_max, std::vector<packed_file>& files) {
  std::vector<ignored_file> ignored;
  if (auto why = read_zip_files(bytes, files, ignored, {}, {bytes_max, true}))
    return {400, result_code::unreadable_data, "the archive can't be read: " + *why};
  if (files.size() > version_files_max)
    return invalid_upload("the archive has more than " + std::to_string(version_files_max)
                          + " files");
  if (!ignored.empty())
    return {400, result_code::unreadable_data,
            "the archive can't be read: " + ignored[0].path + ": " + ignored[0].why};
  return check_paths(files);
}

/// Drops the files outside of the folder of the main file, and makes the others relative to it.
error enter_folder_of(std::string_view main, std::vector<packed_file>& files) {
  std::map<std::ptrdiff_t, std::vector<std::string>> by_depth;
  for (auto& x : files)
    if (auto folder = x.path.substr(0, x.path.rfind('/') + 1); x.path.substr(folder.size()) == main)
      by_depth[std::ranges::count(folder, '/')].push_back(folder);
  if (by_depth.empty() || by_depth.begin()->second.size() != 1)
    return invalid_upload("the archive needs one " + std::string(main)
                          + ", at its top or in one folder");
  const auto& folders = by_depth.begin()->second;
  std::erase_if(files, [&](auto& x) { return !x.path.starts_with(folders[0]); });
  for (auto& x : files)
    x.path.erase(0, folders[0].size());
  return {};
}

/// Empty if there is no such file. Editors on Windows add a byte order mark.
std::string_view text_of_file(const uploaded_resource& x, std::string_view path) {
  auto found = std::ranges::find(x.files, path, &packed_file::path);
  return found == x.files.end() ? std::string_view() : without_byte_order_mark(found->content);
}

/// Refuses paths that clients would get with another meaning than the author's.
error check_names(const uploaded_resource& x, std::string_view main_file) {
  auto is_mentioned = [main = text_of_file(x, main_file)](std::string_view part) {
    return is_ascii(part) || main.contains(part);
  };
  std::map<std::string, std::string_view> by_letters;
  for (const auto& one : x.files) {
    if (one.has_uncertain_path && !std::ranges::all_of(split(one.path, '/'), is_mentioned))
      return {400, result_code::unreadable_data,
              "the encoding of the name " + shortened(one.path, 200)
                + " is uncertain. Pack the archive with names in UTF-8"};
    if (auto [other, is_new] = by_letters.emplace(folded_case(one.path), one.path); !is_new)
      return {400, result_code::unreadable_data,
              "the paths " + shortened(other->second, 200) + " and " + shortened(one.path, 200)
                + " differ only in case, so one would replace the other on Windows and macOS"};
  }
  return {};
}

error describe_skill(uploaded_resource& x) {
  if (auto text = text_of_file(x, "SKILL.md"); !is_valid_utf8(text))
    return invalid_upload("SKILL.md is not UTF-8. Save it with that encoding");
  auto header = read_skill_header(text_of_file(x, "SKILL.md"));
  if (!header)
    return invalid_upload(
      "SKILL.md must start with a header of at most 64 KiB between two lines ---");
  if (header->name.empty() || header->description.empty())
    return {400, result_code::parameter_missing,
            "the header of SKILL.md needs a name and a description"};
  if (!header->has_body)
    return {400, result_code::parameter_missing, "SKILL.md needs a text after its header"};
  if (!is_skill_name(header->name))
    return invalid_upload("a skill's name has at most 64 lower-case letters, digits and hyphens, "
                          "and no hyphen at its ends");
  x.name = header->name;
  x.description = header->description;
  json_document meta(text_of_file(x, "_meta.json"), json_numbers::exact);
  x.versions = {header->version, header->metadata_version, meta.root()["version"].as_text()};
  return {};
}

error describe_agent_spec(uploaded_resource& x) {
  json_document document(text_of_file(x, "manifest.json"), json_numbers::exact);
  auto manifest = document.root();
  if (!manifest.is_object())
    return invalid_upload("manifest.json is not a JSON object: " + document.error());
  x.name = trim(manifest["worker"]["suggested_name"].as_text());
  if (x.name.empty())
    return invalid_upload("manifest.json needs worker.suggested_name");
  x.description = manifest["description"].as_text();
  if (manifest["tags"].is_array())
    x.biz_tags = json_text(manifest["tags"]);
  return {};
}

} // namespace

std::expected<uploaded_resource, error>
read_resource_zip(resource_kind kind, std::string_view bytes, std::size_t bytes_max) {
  uploaded_resource x;
  if (auto failed = unpack(bytes, bytes_max, x.files))
    return std::unexpected(failed);
  if (auto failed = enter_folder_of(row_of(kind).main_file, x.files))
    return std::unexpected(failed);
  if (auto failed = kind == resource_kind::skill ? describe_skill(x) : describe_agent_spec(x))
    return std::unexpected(failed);
  if (auto failed = check_names(x, row_of(kind).main_file))
    return std::unexpected(failed);
  return x;
}

} // namespace nacre::ai
