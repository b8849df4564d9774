#include "protocol/bridge/config_sides.hpp"

#include <algorithm>

#include "protocol/sites/dubbo.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

config_step next_step(const config_sides& x) {
  using enum config_step;
  if (x.ours == x.theirs)
    return x.ours == x.synced ? nothing : note_synced;
  bool is_changed_here = x.ours != x.synced;
  bool is_changed_there = x.theirs != x.synced;
  if (is_changed_here && is_changed_there && !x.ours.empty() && !x.theirs.empty())
    return conflict;
  if (x.ours.empty())
    return is_changed_there ? publish_here : remove_there;
  if (x.theirs.empty())
    return is_changed_here ? publish_there : remove_here;
  return is_changed_here ? publish_there : publish_here;
}

bool is_merged(std::string_view group) { return group == dubbo_mapping_group; }

std::string merged_items(std::string_view ours, std::string_view theirs) {
  std::string result(ours);
  auto known = split(ours, ',');
  for (auto item : split(theirs, ','))
    if (!item.empty() && !std::ranges::contains(known, item))
      result.append(result.empty() ? "" : ",").append(item);
  return result;
}

} // namespace nacre
