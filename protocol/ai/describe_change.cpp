#include "protocol/ai/describe_change.hpp"

#include "config/join_list.hpp"

namespace nacre::ai {

std::string describe_change(const resource& before, const resource& after) {
  std::vector<std::string> all;
  for (const auto& x : after.versions)
    if (const auto* old = before.find(x.version); !old || old->state != x.state)
      all.push_back(x.version + (x.state == version_state::draft ? " is a " : " is ")
                    + std::string(to_string(x.state)));
    else if (old->md5 != x.md5)
      all.push_back(x.version + " has a new content");
  for (const auto& x : before.versions)
    if (!after.find(x.version))
      all.push_back(x.version + " is deleted");
  for (const auto& [label, version] : after.labels)
    if (auto old = before.labels.find(label); old == before.labels.end() || old->second != version)
      all.push_back(label + " points to " + version);
  for (const auto& [label, version] : before.labels)
    if (!after.labels.contains(label))
      all.push_back("the label " + label + " is removed");
  if (before.is_enabled != after.is_enabled)
    all.emplace_back(after.is_enabled ? "it is enabled" : "it is disabled");
  if (!after.request.what.empty() && after.request.until_ms != before.request.until_ms)
    all.push_back(after.request.by.author + " asks to " + after.request.what);
  if (all.empty() && (before.description != after.description || before.biz_tags != after.biz_tags))
    all.emplace_back("the description or the tags are changed");
  return join_list(all, ", ");
}

} // namespace nacre::ai
