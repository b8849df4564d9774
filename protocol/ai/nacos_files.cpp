#include "protocol/ai/nacos_files.hpp"

#include "protocol/ai/resource.hpp"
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

/// The digits of the name in `enc.<name>__enc.<version>` (Nacos `NacosAiConfigKeyCodec`).
std::string_view encoded_name_in(std::string_view rest) {
  auto middle = rest.find("__");
  bool has_version = middle != rest.npos && !hex_after("__enc.", rest.substr(middle)).empty();
  return has_version ? hex_after("enc.", rest.substr(0, middle)) : std::string_view();
}

} // namespace

bool is_file_of_nacos(const config_key& x) {
  std::string_view group = x.group;
  for (auto start : {prompt_files, skill_files, agent_spec_files})
    if (group.starts_with(start)) {
      auto rest = group.substr(start.size());
      // A group that would be too long has a hash instead.
      return !encoded_name_in(rest).empty() || !hex_after("sha256.", rest).empty()
             || (start == skill_files && x.data_id == "skill_index.json")
             || (start == agent_spec_files && x.data_id == "agentspec_index.json");
    }
  return false;
}

bool belongs_to_resource(const config_key& x) {
  // The first releases with prompts didn't encode the names. The other side can also be a nacre.
  return is_file_of_nacos(x) || x.group.starts_with(prompt_files)
         || x.group.starts_with(agent_spec_files) || is_resource_group(x.group);
}

bool is_internal(const config_key& x) {
  // Nacos writes the latest prompt under any name, and then refuses to return it.
  return is_resource_group(x.group) || is_file_of_nacos(x)
         || (x.group == latest_prompts_group && !has_id_characters(x.data_id));
}

std::optional<config_key> latest_prompt_of(const config_key& part) {
  std::string name;
  if (part.group == resource_name::group_of(resource_kind::prompt)) {
    name = part.data_id;
  } else if (part.group.starts_with(prompt_files)) {
    auto digits = encoded_name_in(std::string_view(part.group).substr(prompt_files.size()));
    for (std::size_t i = 0; i < digits.size(); i += 2)
      name.append("%").append(digits.substr(i, 2));
    name = url_decoded(name).value_or("");
  }
  return name.empty()
           ? std::nullopt
           : resource_name(resource_kind::prompt, part.namespace_id, name).key_of_latest();
}

} // namespace nacre::ai
