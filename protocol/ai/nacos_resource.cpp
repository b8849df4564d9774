#include "protocol/ai/nacos_resource.hpp"

#include <algorithm>

#include "protocol/text/copy_json.hpp"
#include "protocol/text/json_reader.hpp"

namespace nacre::ai {

namespace {

/// A version that a scanner has rejected can be a draft again. The result is JSON, or a text of it.
std::string state_in_nacos(const json_value& version) {
  auto state = version["status"].as_text();
  auto result = version["publishPipelineInfo"];
  json_document text(result.text());
  bool is_rejected = (result.is_object() ? result : text.root())["status"].text() == "REJECTED";
  return is_rejected && state != "online" && state != "offline" ? "rejected" : state;
}

} // namespace

std::string name_in_nacos(resource_kind kind, const json_value& x) {
  return x[kind == resource_kind::prompt ? "promptKey" : "name"].as_text();
}

std::optional<resource> resource_in_nacos(resource_kind kind, const json_value& x,
                                          std::map<std::string, std::string>* left_out) {
  bool is_prompt = kind == resource_kind::prompt;
  auto versions = x[is_prompt ? "versionDetails" : "versions"];
  if (!versions.is_array())
    return std::nullopt;
  resource found{name_in_nacos(kind, x), x["description"].as_text(),
                 x[is_prompt ? "bizTagsStr" : "bizTags"].as_text(), x["enable"].boolean() != false};
  for (auto& [label, version] : x["labels"].members())
    found.labels.emplace(label, version.as_text());
  for (auto& one : versions.elements())
    if (auto state = version_state_in(state_in_nacos(one)))
      found.versions.push_back(
        {.version = one["version"].as_text(),
         .state = *state,
         .author = one[is_prompt ? "srcUser" : "author"].as_text(),
         .message = one["commitMsg"].as_text(),
         .created_ms = one[is_prompt ? "gmtModified" : "createTime"].integer(),
         .updated_ms = one[is_prompt ? "gmtModified" : "updateTime"].integer(),
         .approver = one["approvedBy"].as_text()});
    else if (left_out)
      left_out->emplace(one["version"].as_text(), state_in_nacos(one));
  std::ranges::reverse(found.versions);
  if (!is_prompt) // those are sorted by their last change, and prompts have no other time
    std::ranges::stable_sort(found.versions, {}, &resource_version::created_ms);
  return found;
}

void take_state(resource& x, const resource& theirs) {
  x.description = theirs.description;
  x.biz_tags = theirs.biz_tags;
  x.is_enabled = theirs.is_enabled;
  for (const auto& one : theirs.versions)
    if (x.is_released(one.version) && one.state != version_state::draft)
      x.find(one.version)->state = one.state;
  // 0.2.0 has also copied rejected versions as drafts.
  std::erase_if(x.versions, [&](auto& one) {
    return x.is_copy && one.state == version_state::draft && !theirs.find(one.version);
  });
  // A version that Nacos has deleted stays, so clients must still find it by its labels.
  std::erase_if(x.labels, [&](auto& label) {
    return theirs.is_released(label.second) || !x.is_released(label.second);
  });
  // A label without its version stays, so that clients get an error instead of the latest version.
  for (const auto& [label, version] : theirs.labels)
    x.labels[label] = version;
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
