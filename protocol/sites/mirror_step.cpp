#include "protocol/sites/mirror_step.hpp"

#include <algorithm>

#include "protocol/configs/config_rules.hpp"

namespace nacre {

namespace {

std::string waiting_for_home(const mirror& known) {
  return known.home + " is not the home, but a mirror too";
}

} // namespace

std::string doubt_about(const mirror& known, const json_value& answer, const json_value& part) {
  if (auto problem = problem_of_group(part); !problem.empty())
    return known.home + ": " + problem;
  if (answer["store"].string() != known.store)
    return known.home + " has lost its data, or was restored from a backup";
  return part["isHome"].boolean() == true || known.is_leaving() ? "" : waiting_for_home(known);
}

std::vector<std::string> new_groups(const mirror_state& homes, const config_group& whole,
                                    const group_listing& names) {
  std::vector<std::string> found;
  for (auto& x : names.hashes)
    if (config_group group{whole.namespace_id, x.first};
        !homes.find(group) && homes.follows_namespace(group) && !check_config_key(group.key("any")))
      found.push_back(x.first);
  return found;
}

mirror_step step_of_namespace(const mirror_state& homes, const config_group& whole,
                              const group_listing& names, const other_role& role) {
  auto& known = *homes.find(whole);
  mirror_step x{{whole, known.set_at}};
  if (known.is_leaving() && !role.accepts_changes) {
    x.problem = waiting_for_home(known);
    return x;
  }
  auto& added = x.change.new_groups = new_groups(homes, whole, names);
  x.different = added.size();
  if (auto room = mirrors_max - std::min(mirrors_max, homes.size()); added.size() > room) {
    added.resize(room);
    x.problem = "some groups are not copied: " + sites::too_many(mirrors_max, "mirrors");
    return x;
  }
  auto is_loading = [&](auto& one) {
    return one.first.whole_namespace() == whole && one.first != whole
           && one.second.home == known.home && one.second.stage != mirror_stage::complete;
  };
  x.change.ends_stage = known.is_leaving()
                        || (known.stage == mirror_stage::loading && added.empty()
                            && std::ranges::none_of(homes.mirrors, is_loading));
  return x;
}

mirror_step step_of_leaving(const mirror_state& homes, const config_group& group,
                            const std::vector<config_entry_ptr>& entries, const json_value& answer,
                            const json_value& part) {
  auto& known = *homes.find(group);
  other_role role(part);
  bool is_equal = !part["configs"].is_object();
  mirror_step x{{group, known.set_at}};
  if (role.is_home && !is_equal)
    x.different = lost_changes(entries, homes.past_of(group), answer, part).size();
  x.change.ends_stage = x.different == 0 && role.accepts_changes;
  if (x.different > 0)
    x.problem = known.home + " lacks changes of this site, so nothing is copied. nacre sites home "
                + known.home + " lists them for this group, and says how to go on";
  else if (!x.change.ends_stage)
    x.problem = waiting_for_home(known);
  return x;
}

} // namespace nacre
