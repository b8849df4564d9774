#include "protocol/ai/nacos_files.hpp"

#include "protocol/text/text.hpp"

namespace nacre::ai {

namespace {

constexpr std::string_view prompt_files = "prompt__", skill_files = "skill_",
                           agent_spec_files = "agentspec__";

/// The digits after `mark`. Empty unless they are the whole rest.
std::string_view hex_after(std::string_view mark, std::string_view text) {
  bool matches =
    text.starts_with(mark) && text.find_first_not_of("0123456789abcdef", mark.size()) == text.npos;
  return matches ? text.substr(mark.size()) : std::string_view();
}

/// The name in `enc.<name>__enc.<version>` (Nacos `NacosAiConfigKeyCodec`), or in the earlier form
/// `<name>__1.0.0`. Empty for other texts.
std::string name_in_group(std::string_view rest) {
  auto middle = rest.rfind("__");
  if (middle == rest.npos)
    return {};
  auto name = rest.substr(0, middle), version = rest.substr(middle + 2);
  if (hex_after("enc.", version).empty())
    return std::string(is_plain_version(version) ? name : "");
  std::string escaped;
  for (auto digits = hex_after("enc.", name); digits.size() > 1; digits.remove_prefix(2))
    escaped.append("%").append(digits.substr(0, 2));
  return url_decoded(escaped).value_or("");
}

} // namespace

/// A group that would be too long has a hash instead of its name and version.
bool is_file_of_nacos(const config_key& x) {
  std::string_view group = x.group;
  for (auto start : {prompt_files, skill_files, agent_spec_files})
    if (group.starts_with(start)) {
      auto rest = group.substr(start.size());
      // Without the encoding, the group of a skill looks like one of users.
      bool is_distinct = start != skill_files || rest.contains("__enc.");
      return (is_distinct && !name_in_group(rest).empty()) || !hex_after("sha256.", rest).empty()
             || (start == skill_files && x.data_id == "skill_index.json")
             || (start == agent_spec_files && x.data_id == "agentspec_index.json");
    }
  return false;
}

bool belongs_to_resource(const config_key& x) {
  // The other side can also be a nacre.
  return is_file_of_nacos(x) || is_resource_group(x.group);
}

bool is_internal(const config_key& x) {
  // Nacos writes the latest prompt under any name, and then refuses to return it.
  return is_resource_group(x.group) || is_file_of_nacos(x)
         || (x.group == latest_prompts_group && !has_id_characters(x.data_id));
}

void derived_configs::add(const config_key& listed) {
  auto name = listed.group == resource_name::group_of(resource_kind::prompt) ? listed.data_id : "";
  if (listed.group.starts_with(prompt_files) && is_file_of_nacos(listed)) {
    name = name_in_group(std::string_view(listed.group).substr(prompt_files.size()));
    if (name.empty())
      namespaces_with_hashes_.insert(listed.namespace_id);
  }
  if (!name.empty())
    known_.insert({listed.namespace_id, latest_prompts_group, name + ".json"});
}

bool derived_configs::may_contain(const config_key& x) const {
  // A shorter name fits into a group with any usual version.
  constexpr std::size_t hashed_bytes_min = 40;
  return known_.contains(x)
         || (prompt_of(x) && x.data_id.size() >= hashed_bytes_min
             && namespaces_with_hashes_.contains(x.namespace_id));
}

std::optional<resource_name> prompt_of(const config_key& x) {
  constexpr std::string_view ending = ".json";
  if (x.group != latest_prompts_group || !x.data_id.ends_with(ending))
    return std::nullopt;
  return resource_name(resource_kind::prompt, x.namespace_id,
                       x.data_id.substr(0, x.data_id.size() - ending.size()));
}

} // namespace nacre::ai
