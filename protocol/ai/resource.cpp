#include "protocol/ai/resource.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "protocol/access/crypto.hpp"
#include "protocol/ai/version_order.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/json_writer.hpp"
#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

constexpr std::array<std::string_view, 3> version_state_names = {"draft", "online", "offline"};

bool consists_of(std::string_view x, std::string_view others, bool allows_capitals = true) {
  return !x.empty() && std::ranges::all_of(x, [&](char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z')
           || (allows_capitals && c >= 'A' && c <= 'Z') || others.contains(c);
  });
}

bool is_version_number(std::string_view x) {
  constexpr std::size_t digits_max = 18;
  return !x.empty() && x.size() <= digits_max && x.find_first_not_of("0123456789") == x.npos;
}

/// Leaves room for a version in a dataId.
bool is_usable_as_id(std::string_view name) {
  constexpr std::size_t bytes_max = 128;
  return name.size() <= bytes_max && has_id_characters(name);
}

signature signature_in(const json_value& x) {
  return {x["user"].as_text(), x["account"].as_text()};
}

void write_signature(json_writer& out, const signature& x) {
  if (!x.author.empty())
    out.field("user", x.author).field("account", x.author_account);
}

} // namespace

// --- names ---

bool has_id_characters(std::string_view x) { return consists_of(x, "_-.:"); }

resource_name::resource_name(resource_kind of_kind, std::string in_namespace, std::string text)
  : kind(of_kind),
    namespace_id(std::move(in_namespace)),
    name(std::move(text)),
    id_(is_usable_as_id(name) ? name : hex_md5(name)) {}

std::string resource_name::group_of(resource_kind kind) {
  return "nacre-" + std::string(row_of(kind).word);
}

std::string resource_name::versions_group_of(resource_kind kind) {
  return group_of(kind) + "-version";
}

config_key resource_name::key_of(std::string_view version) const {
  return {namespace_id, versions_group_of(kind), id_ + ':' + std::string(version)};
}

std::optional<config_key> resource_name::key_of_latest() const {
  constexpr std::size_t data_id_bytes_max = 255;
  config_key key{namespace_id, latest_prompts_group, name + ".json"};
  bool is_valid = key.data_id.size() <= data_id_bytes_max && has_id_characters(name);
  return kind == resource_kind::prompt && is_valid ? std::optional(key) : std::nullopt;
}

bool is_resource_group(std::string_view group) {
  return group.starts_with("nacre-") && std::ranges::any_of(resource_kinds, [&](auto& x) {
           return group == resource_name::group_of(x.kind)
                  || group == resource_name::versions_group_of(x.kind);
         });
}

std::string_view name_in_key(std::string_view group, std::string_view data_id) {
  constexpr std::size_t md5_chars = 32;
  auto id = group.ends_with("-version") ? data_id.substr(0, data_id.rfind(':')) : data_id;
  bool may_be_hash = id.size() == md5_chars && id.find_first_not_of("0123456789abcdef") == id.npos;
  return may_be_hash ? std::string_view() : id;
}

bool is_plain_version(std::string_view x) {
  auto parts = split(x, '.');
  return parts.size() == 3 && std::ranges::all_of(parts, is_version_number);
}

bool is_version(std::string_view x) {
  constexpr std::size_t bytes_max = 64;
  if (x.starts_with('v'))
    return is_version_number(x.substr(1));
  auto dash = x.find('-');
  return x.size() <= bytes_max && is_plain_version(x.substr(0, dash))
         && (dash == x.npos || consists_of(x.substr(dash + 1), ".-_"));
}

bool is_skill_name(std::string_view x) {
  constexpr std::size_t bytes_max = 64;
  return x.size() <= bytes_max && consists_of(x, "-", false) && !x.starts_with('-')
         && !x.ends_with('-');
}

std::string_view to_string(version_state x) { return version_state_names.at(std::size_t(x)); }

std::optional<version_state> version_state_in(std::string_view text) {
  for (auto x : {version_state::draft, version_state::online, version_state::offline})
    if (to_string(x) == text)
      return x;
  return std::nullopt;
}

// --- versions ---

resource_version* resource::find(std::string_view version) {
  auto found = std::ranges::find(versions, version, &resource_version::version);
  return found == versions.end() ? nullptr : &*found;
}

const resource_version* resource::find(std::string_view version) const {
  auto found = std::ranges::find(versions, version, &resource_version::version);
  return found == versions.end() ? nullptr : &*found;
}

const resource_version* resource::draft() const {
  auto found = std::ranges::find(versions, version_state::draft, &resource_version::state);
  return found == versions.end() ? nullptr : &*found;
}

const resource_version* resource::latest() const {
  if (auto label = labels.find(latest_label); label != labels.end())
    if (auto* x = find(label->second); x && x->state == version_state::online)
      return x;
  const resource_version* highest = nullptr;
  for (auto& x : versions)
    if (x.state == version_state::online
        && (!highest || is_lower_version(highest->version, x.version)))
      highest = &x;
  return highest;
}

std::string resource::digest_of_draft() const {
  const auto* x = draft();
  return !x ? ""
            : hex_md5(x->version + ' ' + x->md5 + ' ' + std::to_string(x->updated_ms) + ' '
                      + (latest() ? latest()->version : "") + ' ' + x->editor.author);
}

bool resource::is_released(std::string_view version) const {
  const auto* found = find(version);
  return found && found->state != version_state::draft;
}

std::string resource::next_version() const {
  std::string highest = "0.0.0";
  for (auto& x : versions)
    if (auto plain = x.version.substr(0, x.version.find('-'));
        is_plain_version(plain) && is_lower_version(highest, plain))
      highest = plain;
  auto patch = highest.rfind('.') + 1;
  return highest.substr(0, patch)
         + std::to_string(parse_int64(highest.substr(patch)).value_or(0) + 1);
}

std::vector<std::string> resource::tags() const {
  std::vector<std::string> all;
  if (json_document json(biz_tags); json.root().is_array())
    for (auto& x : json.root().elements())
      all.push_back(x.as_text());
  else
    for (auto x : split(biz_tags, ','))
      all.emplace_back(trim(x));
  std::erase(all, "");
  return all;
}

// --- JSON ---

std::optional<resource> resource_in(const json_value& json) {
  if (!json["name"].string() || !json["versions"].is_array()
      || json["versions"].size() > resource_versions_max)
    return std::nullopt;
  resource x{json["name"].as_text(), json["description"].as_text(), json["bizTags"].as_text(),
             json["enable"].boolean() != false, json["updateTime"].integer()};
  x.is_copy = json["copy"].boolean() == true;
  auto request = json["request"];
  x.request = {request["what"].as_text(), signature_in(request), request["until"].integer()};
  for (auto& one : json["versions"].elements()) {
    auto version = one["version"].as_text();
    auto state = version_state_in(one["status"].as_text());
    if (state && is_version(version) && !x.find(version))
      x.versions.push_back({version, *state, one["author"].as_text(), one["commitMsg"].as_text(),
                            one["description"].as_text(), one["createTime"].integer(),
                            one["updateTime"].integer(), one["md5"].as_text(), signature_in(one),
                            one["approvedBy"].as_text()});
  }
  for (auto& [label, version] : json["labels"].members())
    if (x.labels.size() <= resource_labels_max)
      x.labels.emplace(label, version.as_text());
  return x;
}

std::string json_of(const resource& x) {
  json_writer out;
  out.begin_object().field("name", x.name).field("description", x.description);
  out.field("bizTags", x.biz_tags).field("enable", x.is_enabled).field("updateTime", x.updated_ms);
  if (!x.request.what.empty()) {
    write_signature(out.key("request").begin_object(), x.request.by);
    out.field("what", x.request.what).field("until", x.request.until_ms).end_object();
  }
  out.field("copy", x.is_copy).key("labels").begin_object();
  for (auto& [label, version] : x.labels)
    out.field(label, version);
  out.end_object().key("versions").begin_array();
  for (auto& one : x.versions) {
    out.begin_object()
      .field("version", one.version)
      .field("status", to_string(one.state))
      .field("author", one.author)
      .field("commitMsg", one.message)
      .field("description", one.description)
      .field("createTime", one.created_ms)
      .field("updateTime", one.updated_ms)
      .field("md5", one.md5);
    write_signature(out, one.editor);
    if (!one.approver.empty())
      out.field("approvedBy", one.approver);
    out.end_object();
  }
  return out.end_array().end_object().take();
}

} // namespace nacre::ai
