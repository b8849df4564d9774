#include "protocol/sites/standby_users.hpp"

#include <algorithm>

#include "protocol/access/resource_pattern.hpp"

namespace nacre {

std::vector<permission> permissions_in(const access_state& state, std::string_view user,
                                       const std::string& namespace_id) {
  auto everything = namespace_id + ":*:*";
  if (state.has_role(user, admin_role))
    return {{everything, "rw"}};
  std::vector<permission> all;
  auto roles = state.roles.find(user);
  if (roles == state.roles.end())
    return all;
  for (auto& role : roles->second) {
    auto granted = state.permissions.find(role);
    if (granted == state.permissions.end())
      continue;
    for (auto& x : granted->second) {
      if (!resource_pattern(x.resource).reaches(namespace_id))
        continue;
      auto rest = x.resource.substr(std::min(x.resource.find(':'), x.resource.size()));
      all.push_back({rest.empty() || rest == ":*" ? everything : namespace_id + rest, x.action});
    }
  }
  return all;
}

bool covers(const std::vector<permission>& held, const permission& wanted) {
  // A pattern that matches the stars of another one as text also matches all that they stand for.
  return std::ranges::all_of(wanted.action, [&](char action) {
    return std::ranges::any_of(held, [&](auto& x) {
      return x.action.contains(action) && matches_wildcards(wanted.resource, x.resource);
    });
  });
}

} // namespace nacre
