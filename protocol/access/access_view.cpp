#include "protocol/access/access_view.hpp"

#include <algorithm>
#include <utility>

#include "protocol/access/outside_user.hpp"

namespace nacre {

access_view::access_view(std::shared_ptr<const access_state> state) : state_(std::move(state)) {
  std::map<std::string_view, std::shared_ptr<const std::vector<grant>>> by_role;
  for (auto& [role, permissions] : state_->permissions) {
    std::vector<grant> grants;
    for (auto& x : permissions)
      grants.push_back({resource_pattern(x.resource), x.action.find('r') != x.action.npos,
                        x.action.find('w') != x.action.npos});
    by_role[role] = std::make_shared<const std::vector<grant>>(std::move(grants));
  }
  for (auto& [name, record] : state_->users) {
    user x{name, record.password_hash, record.tokens_from_s, state_->has_role(name, admin_role)};
    if (auto roles = state_->roles.find(name); roles != state_->roles.end())
      x.roles = roles->second;
    for (auto& role : x.roles)
      if (auto grants = by_role.find(role); grants != by_role.end())
        x.grants.push_back(grants->second);
    has_admin_ = has_admin_ || x.is_admin;
    users_.emplace(name, std::move(x));
  }
}

const access_view::user* access_view::find(std::string_view name) const {
  auto i = users_.find(name);
  return i == users_.end() ? nullptr : &i->second;
}

std::optional<access_view::user>
access_view::outsider(std::string_view identity,
                      const std::vector<std::string>& admin_groups) const {
  auto who = read_identity(identity);
  if (find(who.name) && !is_outside_entry(*state_, who.name))
    return std::nullopt;
  user x{.name = who.name, .password_hash = {}, .outside_identity = std::string(identity)};
  auto add_entry = [&](const std::string& name) {
    if (auto* entry = find(name); entry && is_outside_entry(*state_, name)) {
      x.roles.insert(x.roles.end(), entry->roles.begin(), entry->roles.end());
      x.grants.insert(x.grants.end(), entry->grants.begin(), entry->grants.end());
    }
  };
  add_entry(who.name);
  for (auto& group : who.groups) {
    add_entry(std::string(group_prefix) + group);
    if (std::find(admin_groups.begin(), admin_groups.end(), group) != admin_groups.end())
      x.is_admin = true;
  }
  std::sort(x.roles.begin(), x.roles.end());
  x.roles.erase(std::unique(x.roles.begin(), x.roles.end()), x.roles.end());
  return x;
}

bool is_allowed(const access_view::user* caller, const access_request& x) {
  if (x.needed.what == protection::kind::open)
    return true;
  if (!caller)
    return false;
  if (caller->is_admin || x.needed.what == protection::kind::login)
    return true;
  if (x.needed.what == protection::kind::admin)
    return false;
  auto allows = [&](const access_view::grant& one) {
    return (x.action == access_action::read ? one.can_read : one.can_write)
           && one.resource.matches(x);
  };
  return std::any_of(caller->grants.begin(), caller->grants.end(),
                     [&](auto& role) { return std::any_of(role->begin(), role->end(), allows); });
}

} // namespace nacre
