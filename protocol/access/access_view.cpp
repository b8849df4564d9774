#include "protocol/access/access_view.hpp"

#include <algorithm>
#include <utility>

#include "protocol/access/token.hpp"
#include "protocol/ai/resource.hpp"
#include "protocol/identity/ldap_text.hpp"
#include "protocol/sites/standby_users.hpp"
#include "protocol/text/letters.hpp"

namespace nacre {

access_view::access_view(std::shared_ptr<const access_state> state) : state_(std::move(state)) {
  std::map<std::string_view, std::shared_ptr<const std::vector<grant>>> by_role;
  for (auto& [role, permissions] : state_->permissions) {
    std::vector<grant> grants;
    for (auto& x : permissions)
      grants.push_back(
        {resource_pattern(x.resource), x.action.contains('r'), x.action.contains('w')});
    by_role[role] = std::make_shared<const std::vector<grant>>(std::move(grants));
  }
  for (auto& [name, record] : state_->users) {
    user x{name, record.password_hash, record.tokens_from_s, state_->has_role(name, admin_role)};
    x.mark = password_mark(record.password_hash);
    if (auto roles = state_->roles.find(name); roles != state_->roles.end())
      x.roles = roles->second;
    for (auto& role : x.roles)
      if (auto grants = by_role.find(role); grants != by_role.end())
        x.grants.push_back(grants->second);
    has_admin_ = has_admin_ || x.is_admin;
    users_.emplace(name, std::move(x));
    if (name.starts_with(group_prefix) && is_outside_entry(*state_, name))
      ldap_groups_.emplace(ldap_name_key(name.substr(group_prefix.size())), name);
  }
  for (auto& [name, account] : state_->accounts)
    names_by_account_.emplace(account, name);
  for (auto& [key, from_s] : state_->tokens_from_s) {
    auto& latest = tokens_from_s_[folded_case(key)];
    latest = std::max(latest, from_s);
  }
}

const access_view::user* access_view::find(std::string_view name) const {
  auto i = users_.find(name);
  return i == users_.end() ? nullptr : &i->second;
}

const access_view::user* access_view::find_entry(std::string_view name) const {
  return is_outside_entry(*state_, name) ? find(name) : nullptr;
}

std::vector<const access_view::user*> access_view::entries_of_group(const std::string& group,
                                                                    bool is_ldap) const {
  std::vector<const user*> all;
  if (is_ldap) {
    auto [first, end] = ldap_groups_.equal_range(ldap_name_key(group));
    for (auto i = first; i != end; ++i)
      all.push_back(find(i->second));
  } else if (auto* entry = find_entry(std::string(group_prefix) + group)) {
    all.push_back(entry);
  }
  return all;
}

bool lists_group(const std::vector<std::string>& names, const std::string& group, bool is_ldap) {
  return std::ranges::any_of(names, [&](auto& x) {
    return is_ldap ? ldap_name_key(x) == ldap_name_key(group) : x == group;
  });
}

bool access_view::is_linked(std::string_view name, std::string_view account) const {
  auto link = state_->accounts.find(name);
  return link != state_->accounts.end() && link->second == account;
}

/// The present names come first, and then earlier ones that are linked to the account.
std::vector<std::string> access_view::names_of(const outside_user& who) const {
  auto names = who.other_names;
  names.insert(names.begin(), who.name);
  std::erase_if(names, [&](auto& name) {
    auto link = state_->accounts.find(name);
    return link != state_->accounts.end() && are_comparable(who.account, link->second)
           && link->second != who.account;
  });
  auto [first, end] = names_by_account_.equal_range(who.account);
  for (auto i = first; i != end; ++i)
    if (!std::ranges::contains(names, i->second))
      names.emplace_back(i->second);
  return names;
}

/// Any name counts that an operator may know the user by, in any spelling.
std::int64_t access_view::tokens_from_s(const outside_user& who) const {
  auto keys = who.other_names;
  keys.insert(keys.end(), {who.name, label_of(who), who.account});
  std::int64_t latest = 0;
  for (auto& key : keys)
    if (auto found = tokens_from_s_.find(folded_case(key)); found != tokens_from_s_.end())
      latest = std::max(latest, found->second);
  return latest;
}

std::optional<access_view::user>
access_view::outsider(std::string_view identity,
                      const std::vector<std::string>& admin_groups) const {
  auto who = read_identity(identity);
  if (find(who.name) && !is_outside_entry(*state_, who.name))
    return std::nullopt;
  user x{.name = {},
         .password_hash = {},
         .tokens_from_s = tokens_from_s(who),
         .outside_identity = std::string(identity),
         .account = who.account,
         .names = names_of(who)};
  auto add_entry = [&](const user& entry) {
    x.roles.append_range(entry.roles);
    x.grants.append_range(entry.grants);
  };
  for (auto& name : x.names) {
    auto* entry = find_entry(name);
    bool has_link = is_linked(name, who.account);
    if (entry)
      add_entry(*entry);
    // Logs and exemptions know the user by the name that administrators use.
    if (x.name.empty() && (entry || has_link))
      x.name = name;
    if (!has_link && !who.account.empty()) {
      x.unlinked_names.push_back(name);
      if (entry)
        x.unlinked_entries.push_back(name);
    }
  }
  if (x.name.empty())
    x.name = x.names.empty() ? name_with_account(who.name, who.account) : x.names.front();
  if (auto* own = x.names.empty() ? find_entry(x.name) : nullptr)
    add_entry(*own);
  bool is_ldap = who.name.starts_with(ldap_prefix);
  for (auto* groups : {&who.groups, &who.group_dns})
    for (auto& group : *groups) {
      for (auto* entry : entries_of_group(group, is_ldap))
        add_entry(*entry);
      x.is_admin = x.is_admin || lists_group(admin_groups, group, is_ldap);
    }
  std::ranges::sort(x.roles);
  x.roles.erase(std::unique(x.roles.begin(), x.roles.end()), x.roles.end());
  return x;
}

namespace {

bool has_grant(const access_view::user& who, const access_request& x) {
  auto allows = [&](const access_view::grant& one) {
    return (x.action == access_action::read ? one.can_read : one.can_write)
           && one.resource.matches(x);
  };
  return std::ranges::any_of(who.grants,
                             [&](auto& role) { return std::ranges::any_of(*role, allows); });
}

} // namespace

bool is_allowed(const access_view::user* caller, const access_request& x) {
  if (x.needed.what == protection::kind::open)
    return true;
  if (!caller)
    return false;
  if (caller->is_admin)
    return true;
  // An operator has created each local user, but anybody may have an account at a provider.
  if (x.needed.what == protection::kind::login)
    return caller->outside_identity.empty() || !caller->grants.empty();
  if (x.needed.what == protection::kind::admin)
    return false;
  if (!has_grant(*caller, x))
    return false;
  if (x.needed.what != protection::kind::config || !ai::is_resource_group(x.group))
    return true;
  // These configurations store prompts, skills and AgentSpecs. Other sites mirror them.
  return has_grant(*caller,
                   {needs_ai, x.action, x.namespace_id, {}, ai::name_in_key(x.group, x.name)})
         || (x.action == access_action::read
             && has_grant(*caller, {needs_resource(standby_feed_path)}));
}

bool may_be_allowed(const access_view::user* caller, const protection& needed,
                    access_action action) {
  using enum protection::kind;
  bool needs_name = needed.what == naming || needed.what == config || needed.what == ai;
  if (!needs_name || !caller || caller->is_admin)
    return is_allowed(caller, {needed, action});
  auto allows = [&](const access_view::grant& one) {
    return action == access_action::read ? one.can_read : one.can_write;
  };
  return std::ranges::any_of(caller->grants,
                             [&](auto& x) { return std::ranges::any_of(*x, allows); });
}

} // namespace nacre
