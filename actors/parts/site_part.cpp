#include "actors/parts/site_part.hpp"

namespace nacre {

std::optional<std::string> site_part::refusal_of(const config_key& key) const {
  auto homes = mirrors.get();
  auto view = copies.get();
  config_group group{key.namespace_id, key.group};
  // The view may be older than an operator's decision.
  auto found = view->newer_homes.find(group);
  if (found == view->newer_homes.end() || !homes->may_be_taken_over(group, found->second.site))
    return homes->refusal_of(key);
  return group.text() + std::string(mirror_refusal) + found->second.site
         + ", which has taken it over";
}

} // namespace nacre
