#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/configs/config_entry.hpp"
#include "protocol/text/json_reader.hpp"

/// Prompts, skills and AgentSpecs, which have one life cycle. Pure, any thread.
namespace nacre::ai {

enum class resource_kind : std::uint8_t { prompt, skill, agent_spec };

/// The properties of one kind of resource.
struct kind_row {
  resource_kind kind;
  /// In the names of groups, and as the `scope` of Nacos' calls.
  std::string_view word;
  /// For people, and in the names of headers.
  std::string_view title;
  /// Below `/ai`.
  std::string_view path;
  std::string_view admin_parameter;
  std::string_view client_parameter;
  std::string_view main_file;
};

inline constexpr kind_row resource_kinds[] = {
  {resource_kind::prompt, "prompt", "Prompt", "/prompt", "promptKey", "promptKey", ""},
  {resource_kind::skill, "skill", "Skill", "/skills", "skillName", "name", "SKILL.md"},
  {resource_kind::agent_spec, "agentspec", "AgentSpec", "/agentspecs", "agentSpecName", "name",
   "manifest.json"},
};

constexpr const kind_row& row_of(resource_kind x) { return resource_kinds[static_cast<int>(x)]; }

inline constexpr std::size_t resource_versions_max = 200;
inline constexpr std::size_t resource_labels_max = 50;
/// Descriptions, tags, messages and labels are in one configuration for all versions.
inline constexpr std::size_t resource_text_bytes_max = 8 * 1024;
inline constexpr const char* latest_label = "latest";
inline constexpr const char* latest_prompts_group = "nacos-ai-prompt";

/// Readers and copies refuse data IDs with other characters.
bool has_id_characters(std::string_view x);

/// Names a resource, and the configurations that it is stored in.
class resource_name {
public:
  resource_name(resource_kind of_kind, std::string in_namespace, std::string text);

  static std::string group_of(resource_kind kind);
  static std::string versions_group_of(resource_kind kind);
  config_key key() const { return {namespace_id, group_of(kind), id_}; }
  config_key key_of(std::string_view version) const;
  /// Where Nacos keeps the latest prompt. Nothing for other kinds, and if the name is no dataId.
  std::optional<config_key> key_of_latest() const;
  /// Short, and only has characters that are safe in headers and file names.
  const std::string& id() const { return id_; }

  resource_kind kind;
  std::string namespace_id;
  std::string name;

private:
  std::string id_;
};

/// Whether the configurations of this group are resources, or their versions.
bool is_resource_group(std::string_view group);

/// The name of the resource that a configuration of such a group belongs to. Empty if the data ID
/// doesn't show it.
std::string_view name_in_key(std::string_view group, std::string_view data_id);

enum class version_state : std::uint8_t { draft, online, offline };

std::string_view to_string(version_state x);
std::optional<version_state> version_state_in(std::string_view text);

/// A user who had logged in, as a review compares users. Empty for anybody else.
struct signature {
  std::string author;
  /// See `account_of`.
  std::string author_account;
};

struct resource_version {
  std::string version;
  version_state state = version_state::draft;
  std::string author = {};
  std::string message = {};
  std::string description = {};
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0;
  /// That of the content. Mirrors and imports copy the parts one by one, and a draft has the key of
  /// its release. Empty in lists that 0.2.0 has written.
  std::string md5 = {};
  /// Who last changed the content. Empty in copies from Nacos, and after a change by 0.2.0.
  signature editor = {};
  std::string approver = {};
};

/// A call that takes effect under a review when a second user repeats it.
struct open_request {
  /// Such as `delete it`. Empty if there is none.
  std::string what;
  signature by;
  std::int64_t until_ms = 0;
};

/// Everything but the contents of the versions.
struct resource {
  std::string name;
  std::string description = {};
  std::string biz_tags = {};
  bool is_enabled = true;
  std::int64_t updated_ms = 0;
  std::map<std::string, std::string, std::less<>> labels = {};
  /// The oldest one first.
  std::vector<resource_version> versions = {};
  /// Only copies from Nacos have changed it.
  bool is_copy = false;
  /// Any other change ends it.
  open_request request = {};

  /// Each of these returns null if there is no such version.
  const resource_version* find(std::string_view version) const;
  resource_version* find(std::string_view version);
  const resource_version* draft() const;
  /// The one with the label `latest` if it is online, and otherwise the highest online one.
  const resource_version* latest() const;

  /// Changes with the draft, and with the latest version that it would replace. Empty without one.
  std::string digest_of_draft() const;

  /// Whether the version exists, and is no draft.
  bool is_released(std::string_view version) const;

  /// `biz_tags` as a JSON array, or split at commas.
  std::vector<std::string> tags() const;
  /// The highest `x.y.z` with the next patch number, or `0.0.1`.
  std::string next_version() const;
};

/// Anybody who may publish configurations can write this JSON, so invalid versions are left out.
/// Nothing if it is no resource.
std::optional<resource> resource_in(const json_value& json);
std::string json_of(const resource& x);

/// `x.y.z`
bool is_plain_version(std::string_view x);
/// `x.y.z`, `x.y.z-suffix` or `vN`.
bool is_version(std::string_view x);
bool is_skill_name(std::string_view x);

} // namespace nacre::ai
