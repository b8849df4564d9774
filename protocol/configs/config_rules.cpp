#include "protocol/configs/config_rules.hpp"

#include <algorithm>
#include <cctype>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view types[] = {"properties", "xml",  "json", "text",
                                      "html",       "yaml", "toml", "unset"};

constexpr std::size_t tags_max = 5;
constexpr std::size_t tag_chars_max = 64;
constexpr std::size_t app_name_chars_max = 128;
constexpr std::size_t version_tag_chars_max = 16;

struct size_limit {
  std::string_view name;
  std::size_t chars_max;
};
constexpr size_limit size_limits[] = {{"desc", 128},
                                      {"use", 32},
                                      {"effect", 32},
                                      {"schema", 32'768},
                                      {"encryptedDataKey", 32'768},
                                      {"betaIps", 65'536},
                                      {message_detail, 1'024}};

/// Their configurations have the name of an MCP server or an agent in `appName` and in a tag.
constexpr std::string_view ai_groups[] = {"mcp-server-versions", "mcp-server", "mcp-tools",
                                          "mcp-resources",       "agent",      "agent-version"};

bool has_only_name_characters(std::string_view text) {
  return std::ranges::all_of(text, [](unsigned char c) {
    return std::isalnum(c) || c == '_' || c == '-' || c == '.' || c == ':';
  });
}

/// Letters and digits of any script. Names that look the same must be the same, so there are no
/// blanks, invisible characters and replacement characters.
bool has_only_letters(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    auto rest = text.substr(i);
    if (static_cast<unsigned char>(text[i]) < 0x80 && !has_only_name_characters(rest.substr(0, 1)))
      return false;
    if (rest.starts_with('\xC2') && static_cast<unsigned char>(rest[1]) <= 0xA0)
      return false;
    for (std::string_view other :
         {"\xE2\x80", "\xE2\x81", "\xE3\x80\x80", "\xEF\xBB\xBF", "\xEF\xBF\xBD"})
      if (rest.starts_with(other))
        return false;
  }
  return is_valid_utf8(text);
}

complaint check_data_id(std::string_view text, const param_check& checks) {
  constexpr std::size_t chars_max = 256;
  if (text.size() > chars_max && utf16_length(text) > chars_max)
    return "Param 'dataId' is illegal, the param length should not exceed "
           + std::to_string(chars_max) + ".";
  if (checks.enabled && !is_blank(text) && !has_only_name_characters(text))
    return "Param 'dataId' is illegal, illegal characters should not appear in the param.";
  return std::nullopt;
}

std::string too_long(std::string_view name, std::size_t chars_max) {
  return "too long " + std::string(name) + ", over " + std::to_string(chars_max);
}

} // namespace

std::string normal_namespace(std::string_view text) {
  text = trim(text);
  bool is_public = text.empty() || equals_ignore_case(text, default_namespace) || text == "null";
  return std::string(is_public ? default_namespace : text);
}

complaint check_namespace(std::string_view id, std::string_view name) {
  constexpr std::size_t id_max = 128;
  if (id.size() > id_max)
    return "too long namespaceId, over 128";
  for (char x : id)
    if (!std::isalnum(static_cast<unsigned char>(x)) && x != '_' && x != '-')
      return "namespaceId [" + shortened(id, 64) + "] mismatch the pattern";
  if (name.empty() || name.size() > 256 || name.find_first_of("@#$%^&*") != std::string_view::npos)
    return "namespaceName [" + shortened(name, 64) + "] contains illegal char";
  return std::nullopt;
}

complaint check_config_names(std::string_view namespace_id, std::string_view group,
                             std::string_view data_id, const param_check& checks) {
  if (auto complaint = checks.names({.namespace_id = namespace_id}))
    return complaint;
  if (auto complaint = check_data_id(data_id, checks))
    return complaint;
  return checks.names({.group = group});
}

complaint check_config_key(const config_key& x) {
  if (is_blank(x.data_id) || !has_only_letters(x.data_id))
    return "invalid dataId : " + shortened(x.data_id, 64);
  if (is_blank(x.group) || !has_only_letters(x.group))
    return "invalid group : " + shortened(x.group, 64);
  if (!has_only_letters(x.namespace_id))
    return "invalid tenant : " + shortened(x.namespace_id, 64);
  return std::nullopt;
}

complaint check_config_details(std::string_view group, const config_details& x) {
  bool is_ai = std::ranges::contains(ai_groups, group);
  auto app_max = is_ai ? ai_name_chars_max : app_name_chars_max;
  auto tag_max = tag_chars_max + (is_ai ? ai_name_chars_max : 0);
  if (auto app = x.find("appName"); app != x.end() && utf16_length(app->second) > app_max)
    return too_long("appName", app_max);
  for (auto [name, chars_max] : size_limits)
    if (auto i = x.find(name);
        i != x.end() && i->second.size() > chars_max && utf16_length(i->second) > chars_max)
      return too_long(name, chars_max);
  auto tags = x.find("config_tags");
  if (tags == x.end())
    return std::nullopt;
  auto all = split(tags->second, ',');
  if (all.size() > tags_max)
    return "too much config_tags, over " + std::to_string(tags_max);
  for (auto tag : all)
    if (utf16_length(tag) > tag_max)
      return too_long("tag", tag_max);
  return std::nullopt;
}

complaint check_config_tag(std::string_view tag) {
  if (utf16_length(tag) > version_tag_chars_max)
    return too_long("tag", version_tag_chars_max);
  if (!has_only_name_characters(tag))
    return "invalid tag : " + shortened(tag, 64);
  return std::nullopt;
}

config_details with_all_details(config_details x) {
  for (auto* name : detail_names)
    x.try_emplace(name);
  x.erase(message_detail);
  return x;
}

std::string group_key(std::string_view data_id, std::string_view group, std::string_view tenant) {
  std::string text;
  auto add = [&](std::string_view part) {
    for (char c : part)
      text += c == '+' ? "%2B" : c == '%' ? "%25" : std::string_view(&c, 1);
  };
  add(data_id);
  text += '+';
  add(group);
  if (!tenant.empty())
    text += '+';
  add(tenant);
  return text;
}

std::string gray_name(std::string_view tag, const config_entry* entry) {
  auto for_tag = std::string(tag_prefix).append(tag);
  if (entry && entry->gray(for_tag))
    return for_tag;
  bool is_name = tag.empty() || tag == beta_name || tag.starts_with(tag_prefix);
  return is_name ? std::string(tag) : for_tag;
}

std::string md5_of_version(const config_entry* entry, std::string_view gray) {
  if (!entry)
    return {};
  if (gray.empty())
    return entry->formal.md5;
  auto* found = entry->gray(gray);
  return found ? found->version.md5 : std::string();
}

std::string known_type(std::string_view type) {
  auto found = std::ranges::find(types, type);
  return std::string(found == std::end(types) ? "text" : *found);
}

std::string type_by_name(std::string_view data_id) {
  auto dot = data_id.rfind('.');
  std::string extension(dot == data_id.npos ? std::string_view() : data_id.substr(dot + 1));
  std::ranges::transform(extension, extension.begin(),
                         [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  if (extension == "yml")
    return "yaml";
  if (extension == "htm")
    return "html";
  return known_type(extension);
}

} // namespace nacre
