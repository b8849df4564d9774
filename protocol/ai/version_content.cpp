#include "protocol/ai/version_content.hpp"

#include <algorithm>
#include <set>

#include "config/base64.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/ai/field_types.hpp"
#include "protocol/text/copy_json.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

bool is_text_file(const std::string& content) {
  return !content.contains('\0') && is_valid_utf8(content);
}

std::string_view main_field_of(resource_kind kind) {
  return kind == resource_kind::skill ? "skillMd" : "content";
}

std::string_view why_unsafe_path(std::string_view path) {
  constexpr std::size_t bytes_max = 1'024;
  if (path.starts_with('/') || path.substr(std::min<std::size_t>(path.size(), 1)).starts_with(':'))
    return "is absolute";
  // The Python SDK refuses the whole archive for this, even inside a name.
  if (path.contains(".."))
    return "contains ..";
  auto is_invalid = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\\'; };
  auto is_no_name = [](std::string_view part) { return part.empty() || part == "."; };
  if (path.empty() || std::ranges::any_of(path, is_invalid)
      || std::ranges::any_of(split(path, '/'), is_no_name))
    return "is not a valid path";
  return path.size() > bytes_max ? "is too long" : "";
}

/// `ref/deep/a.md` becomes `ref.deep_a__md`.
std::string resource_key_of(std::string folder, std::string name) {
  if (auto dot = name.rfind('.'); dot != name.npos)
    name.replace(dot, 1, "__");
  std::ranges::replace(folder, '/', '.');
  return folder.empty() ? name : folder + '_' + name;
}

void write_resource_file(json_writer& out, const packed_file& x, std::set<std::string>& keys) {
  auto slash = x.path.rfind('/');
  auto folder = slash == x.path.npos ? "" : x.path.substr(0, slash);
  auto name = x.path.substr(slash + 1);
  auto key = resource_key_of(folder, name);
  if (keys.contains(key))
    key = x.path;
  while (!keys.insert(key).second)
    key += '_';
  out.key(key).begin_object().field("name", name).field("type", folder);
  out.field("resourceIdentifier", folder.empty() ? name : folder + "::" + name);
  if (is_text_file(x.content))
    out.field("content", x.content).key("metadata").raw("{}");
  else
    out.field("content", padded_base64(x.content)).key("metadata").raw(R"({"encoding":"base64"})");
  out.end_object();
}

} // namespace

// --- as it is stored ---

version_content version_content::of_prompt(std::string_view text, std::string_view variables) {
  json_writer out;
  out.begin_object().field("template", text);
  if (!variables.empty())
    out.key("variables").raw(variables);
  return version_content(out.end_object().take());
}

version_content version_content::of_files(std::vector<packed_file> files) {
  std::ranges::sort(files, {}, &packed_file::path);
  json_writer out;
  out.begin_object().key("files").begin_array();
  for (auto& x : files) {
    out.begin_object().field("path", x.path);
    // JSON needs six bytes for most control characters.
    auto is_control = [](char c) { return static_cast<unsigned char>(c) < ' ' && !is_space(c); };
    if (is_valid_utf8(x.content) && std::ranges::none_of(x.content, is_control))
      out.field("text", x.content);
    else
      out.field("base64", padded_base64(x.content));
    out.end_object();
  }
  return version_content(out.end_array().end_object().take());
}

std::string version_content::json_with(std::string_view version) const {
  return (R"({"version":)" + json_string(version) + ',').append(json_, 1);
}

error check_paths(const std::vector<packed_file>& files) {
  auto refuse = [](std::string_view path, std::string_view why) {
    return error{400, result_code::unreadable_data,
                 "the path " + shortened(path, 200) + ' ' + std::string(why)};
  };
  std::set<std::string_view> paths;
  for (auto& x : files) {
    if (auto why = why_unsafe_path(x.path); !why.empty())
      return refuse(x.path, why);
    if (!paths.insert(x.path).second)
      return refuse(x.path, "appears twice");
  }
  for (auto& x : files)
    if (auto below = paths.lower_bound(x.path + '/');
        below != paths.end() && below->starts_with(x.path + '/'))
      return refuse(x.path, "is a file and a folder");
  return {};
}

std::optional<std::vector<packed_file>> files_in(const json_value& stored) {
  if (!stored["files"].is_array() || stored["files"].size() > version_files_max)
    return std::nullopt;
  std::vector<packed_file> files;
  for (auto& x : stored["files"].elements()) {
    auto encoded = x["base64"].string();
    auto content = encoded ? from_base64(*encoded) : x["text"].scalar_text();
    if (!content)
      return std::nullopt;
    files.push_back({x["path"].as_text(), std::move(*content)});
  }
  return check_paths(files) ? std::nullopt : std::optional(std::move(files));
}

// --- in answers ---

void write_files(json_writer& out, resource_kind kind, const std::vector<packed_file>& files) {
  auto main = std::ranges::find(files, row_of(kind).main_file, &packed_file::path);
  auto text = main == files.end() ? std::string() : main->content;
  make_valid_utf8(text);
  out.field(main_field_of(kind), text).key("resource").begin_object();
  std::set<std::string> keys;
  for (auto x = files.begin(); x != files.end(); ++x)
    if (x != main)
      write_resource_file(out, *x, keys);
  out.end_object();
}

std::optional<std::vector<packed_file>> files_in_answer(resource_kind kind, const json_value& x) {
  auto main = x[main_field_of(kind)].string();
  if (!main)
    return std::nullopt;
  std::vector<packed_file> files = {{std::string(row_of(kind).main_file), std::string(*main)}};
  for (auto& [key, file] : x["resource"].members()) {
    auto content = file["metadata"]["encoding"].string() == "base64"
                     ? from_base64(file["content"].as_text())
                     : file["content"].as_text();
    if (!content)
      return std::nullopt;
    auto folder = file["type"].as_text();
    files.push_back({(folder.empty() ? "" : folder + '/') + file["name"].as_text(), *content});
  }
  return files;
}

void write_prompt(json_writer& out, std::string_view key, const json_value& stored,
                  std::string_view md5, bool has_nulls) {
  out.field("promptKey", key).field("version", stored["version"].as_text());
  out.field("template", stored["template"].string().value_or("")).field("md5", md5);
  if (stored["variables"].is_array())
    out.key("variables").raw(with_declared_types(stored["variables"], variables_type).text);
  else if (has_nulls)
    out.null_field("variables");
}

} // namespace nacre::ai
