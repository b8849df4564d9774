#include "actors/changes/apply_access.hpp"

#include <algorithm>
#include <set>
#include <string>

namespace nacre {

namespace {

std::set<std::string> roles_that_lose(const access_state& before, const access_state& next) {
  std::set<std::string> roles;
  for (auto& [role, had] : before.permissions) {
    auto i = next.permissions.find(role);
    auto is_kept = [&](auto& x) { return std::ranges::contains(i->second, x); };
    if (i == next.permissions.end() || (had != i->second && !std::ranges::all_of(had, is_kept)))
      roles.insert(role);
  }
  return roles;
}

/// The remaining users who lose a role, or a permission of one.
std::set<std::string> users_that_lose(const access_state& before, const access_state& next) {
  auto reduced = roles_that_lose(before, next);
  std::set<std::string> users;
  for (auto& [user, roles] : before.roles)
    for (auto& role : roles)
      if ((reduced.contains(role) || !next.has_role(user, role)) && next.users.contains(user))
        users.insert(user);
  return users;
}

} // namespace

void apply_access(node_context& node, const std::shared_ptr<const access_state>& next) {
  auto& access = node.access;
  auto reduced = users_that_lose(access.table.now().view.state(), *next);
  // A removed user must not get a new token for an earlier answer of the directory.
  if (access.table.now().view.state().tokens_from_s != next->tokens_from_s)
    access.outside_logins.clear();
  access.table.set(next);
  access.callers.set_recording(next->has_admin(), node.clock.steady());
  if (reduced.empty())
    return;
  for (auto& x : node.connections.table.with_moved())
    if (auto facts = x->caller.get().facts; facts && reduced.contains(facts->user.identity))
      x->caller.is_earlier = true;
  access.callers.doubt(reduced);
}

} // namespace nacre
