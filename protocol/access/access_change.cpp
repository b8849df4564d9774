#include "protocol/access/access_change.hpp"

#include <algorithm>

#include "protocol/access/outside_user.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

bool access_state::has_role(std::string_view user, std::string_view role) const {
  auto i = roles.find(user);
  return i != roles.end() && std::ranges::contains(i->second, role);
}

bool access_state::role_exists(std::string_view role) const {
  return std::ranges::any_of(roles, [&](auto& x) { return has_role(x.first, role); });
}

bool access_state::has_several_admins() const {
  return std::ranges::count_if(roles, [&](auto& x) { return has_role(x.first, admin_role); }) > 1;
}

namespace access {

namespace {

using complaint = std::optional<std::string>;

// Every node holds all of this in memory, and each change copies it.
constexpr std::size_t users_max = 10'000;
constexpr std::size_t links_max = 2 * users_max;
constexpr std::size_t roles_per_user_max = 100;
constexpr std::size_t permissions_per_role_max = 1'000;

std::string too_many(std::string_view what, std::size_t max) {
  return "there can be at most " + std::to_string(max) + ' ' + std::string(what);
}

/// The time from which tokens are valid after a change. A token contains only whole seconds, so
/// this is the next one. Tokens that are issued before are dated to it.
std::int64_t next_second(std::int64_t at_ms) { return at_ms / 1000 + 1; }

complaint run(access_state& state, const create_user& x, std::int64_t at_ms) {
  if (x.is_first_admin && state.has_admin())
    return "have admin user cannot use it";
  if (state.users.contains(x.name) && !x.is_first_admin)
    return "user '" + x.name + "' already exist!";
  if (state.users.size() >= users_max)
    return too_many("users", users_max);
  // Before the first administrator, nobody could log in here. So earlier tokens come from Nacos
  // nodes with the same key, and stay valid.
  bool accepts_earlier = x.is_first_admin && !state.users.contains(x.name);
  state.users[x.name] = {x.password_hash, accepts_earlier ? 0 : next_second(at_ms)};
  if (x.is_first_admin)
    state.roles[x.name].emplace_back(admin_role);
  return std::nullopt;
}

complaint run(access_state& state, const change_password& x, std::int64_t at_ms) {
  auto user = state.users.find(x.name);
  if (user == state.users.end())
    return "user " + x.name + " not exist!";
  if (user->second.password_hash == x.password_hash)
    return std::nullopt;
  // The clocks of two nodes can differ.
  auto from = std::max(next_second(at_ms), user->second.tokens_from_s + 1);
  user->second = {x.password_hash, from};
  return std::nullopt;
}

complaint run(access_state& state, const remove_user& x, std::int64_t) {
  if (state.has_role(x.name, admin_role) && !state.has_several_admins())
    return "cannot delete admin: " + x.name;
  state.users.erase(x.name);
  state.roles.erase(x.name);
  return std::nullopt;
}

complaint run(access_state& state, const add_role& x, std::int64_t) {
  if (x.role == admin_role)
    return "role '" + x.role + "' is not permitted to create!";
  if (!state.users.contains(x.user))
    return "user '" + x.user + "' not found!";
  if (state.has_role(x.user, x.role))
    return "user '" + x.user + "' already bound to the role '" + x.role + "'!";
  auto& roles = state.roles[x.user];
  if (roles.size() >= roles_per_user_max)
    return too_many("roles per user", roles_per_user_max);
  roles.push_back(x.role);
  return std::nullopt;
}

complaint run(access_state& state, const add_admin& x, std::int64_t) {
  if (!state.users.contains(x.user))
    return "user '" + x.user + "' not found!";
  if (!state.has_role(x.user, admin_role))
    state.roles[x.user].emplace_back(admin_role);
  return std::nullopt;
}

complaint run(access_state& state, const remove_role& x, std::int64_t) {
  if (x.role == admin_role)
    return "role '" + x.role + "' is not permitted to delete!";
  auto [i, end] = x.user.empty() ? std::pair(state.roles.begin(), state.roles.end())
                                 : state.roles.equal_range(x.user);
  while (i != end) {
    std::erase(i->second, x.role);
    i = i->second.empty() ? state.roles.erase(i) : std::next(i);
  }
  if (x.user.empty())
    state.permissions.erase(x.role);
  return std::nullopt;
}

complaint run(access_state& state, const add_permission& x, std::int64_t) {
  if (!state.role_exists(x.role))
    return "role " + x.role + " not found!";
  auto& known = state.permissions[x.role];
  if (std::ranges::contains(known, x.what))
    return std::nullopt;
  if (known.size() >= permissions_per_role_max)
    return too_many("permissions per role", permissions_per_role_max);
  known.push_back(x.what);
  return std::nullopt;
}

complaint run(access_state& state, const remove_permission& x, std::int64_t) {
  auto i = state.permissions.find(x.role);
  if (i == state.permissions.end())
    return std::nullopt;
  std::erase(i->second, x.what);
  if (i->second.empty())
    state.permissions.erase(i);
  return std::nullopt;
}

complaint run(access_state& state, const create_token_key& x, std::int64_t) {
  if (state.token_key.empty())
    state.token_key = x.key;
  return std::nullopt;
}

complaint run(access_state& state, const link_account& x, std::int64_t) {
  auto known = state.accounts.find(x.name);
  if (x.account.empty()) {
    if (known != state.accounts.end() && !is_unlinked(known->second))
      known->second = unlinked(known->second);
    return std::nullopt;
  }
  if (known != state.accounts.end() && are_comparable(known->second, x.account))
    return x.name + " is linked to an account";
  if (known == state.accounts.end() && state.accounts.size() >= links_max)
    return too_many("linked accounts", links_max);
  state.accounts[x.name] = x.account;
  return std::nullopt;
}

} // namespace

std::vector<change> steps_of(const access_state& state, const role_change& x) {
  auto steps = x.first;
  bool removes_user = !steps.empty() && std::holds_alternative<remove_user>(steps.front());
  bool is_unused = std::ranges::none_of(state.roles, [&](auto& of) {
    return state.has_role(of.first, x.role) && !(removes_user && of.first == x.role);
  });
  // A user must not inherit the permissions of an earlier one with the same name.
  if (is_unused && state.permissions.contains(x.role)
      && (removes_user || std::ranges::contains(x.add_users, x.role)))
    steps.emplace_back(remove_role{x.role, {}});
  for (auto& user : x.add_users)
    if (!state.has_role(user, x.role))
      steps.emplace_back(add_role{x.role, user});
  for (auto& what : x.grant)
    steps.emplace_back(add_permission{x.role, what});
  for (auto& what : x.revoke)
    steps.emplace_back(remove_permission{x.role, what});
  for (auto& user : x.remove_users)
    steps.emplace_back(remove_role{x.role, user});
  return steps;
}

std::optional<std::string> check_name(std::string_view name) {
  const std::size_t chars_max = has_outside_prefix(name) ? 200 : 50;
  if (is_blank(name))
    return "is blank";
  if (utf16_length(name) > chars_max)
    return "has more than " + std::to_string(chars_max) + " characters";
  if (std::ranges::any_of(name, [](unsigned char x) { return x < ' ' || x == 0x7F; }))
    return "contains a control character";
  return std::nullopt;
}

void end_logins(access_state& state, const std::string& name, std::int64_t at_ms) {
  auto& all = state.tokens_from_s;
  auto end = [&](const std::string& key) {
    // The oldest record makes room. A lifetime can't be used, because nodes and providers differ.
    if (all.size() >= links_max && !all.contains(key))
      all.erase(std::ranges::min_element(all, {}, [](auto& x) { return x.second; }));
    all[key] = std::max(next_second(at_ms), all[key] + 1);
  };
  end(name);
  // After a rename, its tokens have another name.
  if (auto link = state.accounts.find(name);
      link != state.accounts.end() && !is_unlinked(link->second))
    end(link->second);
  else if (auto account = account_in(name); !account.empty())
    end(account);
}

std::optional<std::string> apply(access_state& state, const change& x, std::int64_t at_ms) {
  return std::visit([&](auto& what) { return run(state, what, at_ms); }, x);
}

} // namespace access

} // namespace nacre
