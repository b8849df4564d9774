#include "protocol/ai/nacos_resource.hpp"

#include <algorithm>

#include "protocol/ai/text_of.hpp"
#include "protocol/text/copy_json.hpp"

namespace nacre::ai {

std::string name_in_nacos(resource_kind kind, const json_value& x) {
  return text_of(x[kind == resource_kind::prompt ? "promptKey" : "name"]);
}

std::optional<resource> resource_in_nacos(resource_kind kind, const json_value& x) {
  bool is_prompt = kind == resource_kind::prompt;
  auto versions = x[is_prompt ? "versionDetails" : "versions"];
  if (!versions.is_array())
    return std::nullopt;
  resource found{name_in_nacos(kind, x), text_of(x["description"]),
                 text_of(x[is_prompt ? "bizTagsStr" : "bizTags"]), x["enable"].boolean() != false};
  for (auto& [label, version] : x["labels"].members())
    found.labels.emplace(label, text_of(version));
  for (auto& one : versions.elements())
    found.versions.push_back(
      {.version = text_of(one["version"]),
       .state = version_state_in(text_of(one["status"])).value_or(version_state::draft),
       .author = text_of(one[is_prompt ? "srcUser" : "author"]),
       .message = text_of(one["commitMsg"]),
       .created_ms = integer(one[is_prompt ? "gmtModified" : "createTime"]),
       .updated_ms = integer(one[is_prompt ? "gmtModified" : "updateTime"])});
  std::ranges::reverse(found.versions);
  if (!is_prompt) // those are sorted by their last change, and prompts have no other time
    std::ranges::stable_sort(found.versions, {}, &resource_version::created_ms);
  return found;
}

std::optional<version_content> content_in_nacos(resource_kind kind, const json_value& x) {
  if (auto text = x["template"].string(); text && kind == resource_kind::prompt)
    return version_content::of_prompt(*text,
                                      x["variables"].is_array() ? json_text(x["variables"]) : "");
  auto files = files_in_answer(kind, x);
  if (!files || files->size() > version_files_max || check_paths(*files))
    return std::nullopt;
  return version_content::of_files(std::move(*files));
}

} // namespace nacre::ai
