#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include "protocol/access/access_state.hpp"

/// Changes of users, roles and permissions. They are part of the replicated log, so the result
/// depends only on the change and the state. Pure, any thread.
namespace nacre::access {

struct create_user {
  std::string name;
  std::string password_hash;
  /// Gives the user the administrator's role. Fails if there is an administrator.
  bool is_first_admin = false;

  auto fields() { return std::tie(name, password_hash, is_first_admin); }
};

struct change_password {
  std::string name;
  std::string password_hash;

  auto fields() { return std::tie(name, password_hash); }
};

/// Removes a user and their roles, unless they are the only administrator.
struct remove_user {
  std::string name;

  auto fields() { return std::tie(name); }
};

struct add_role {
  std::string role;
  std::string user;

  auto fields() { return std::tie(role, user); }
};

struct remove_role {
  std::string role;
  /// The user who loses the role. If empty, removes the role from all users, and its permissions.
  std::string user;

  auto fields() { return std::tie(role, user); }
};

struct add_permission {
  std::string role;
  permission what;

  auto fields() { return std::tie(role, what); }
};

struct remove_permission {
  std::string role;
  permission what;

  auto fields() { return std::tie(role, what); }
};

/// Stores the key that signs tokens. Has no effect if there is one.
struct create_token_key {
  std::string key;

  auto fields() { return std::tie(key); }
};

/// Reserves the name of an outside user for an account, unless another account has it.
struct link_account {
  std::string name;
  /// Empty to release the name.
  std::string account;

  auto fields() { return std::tie(name, account); }
};

/// Gives a user the administrator's role. Only imports do this, as Nacos has no call for it.
struct add_admin {
  std::string user;

  auto fields() { return std::tie(user); }
};

/// The index is part of the format on the disk, so add new changes at the end.
using change =
  std::variant<create_user, change_password, remove_user, add_role, remove_role, add_permission,
               remove_permission, create_token_key, link_account, add_admin>;

/// Changes the users and permissions of a role.
struct role_change {
  /// Creates or removes the user with the role's name in the same step.
  std::vector<change> first{};
  std::string role;
  std::vector<std::string> add_users{};
  std::vector<std::string> remove_users{};
  std::vector<permission> grant{};
  std::vector<permission> revoke{};

  auto fields() { return std::tie(first, role, add_users, remove_users, grant, revoke); }
};

/// The single changes that carry out `x` in this state.
std::vector<change> steps_of(const access_state& state, const role_change& x);

/// Checks the name of a new user or role. @returns a complaint such as `is blank`
std::optional<std::string> check_name(std::string_view name);

/// Makes the present tokens of a user of LDAP or OIDC invalid. Call this while the name is linked.
void end_logins(access_state& state, const std::string& name, std::int64_t at_ms);

/// Applies `x`, or changes nothing and returns Nacos' error text.
/// @param at_ms when the change was requested, in milliseconds since 1970
std::optional<std::string> apply(access_state& state, const change& x, std::int64_t at_ms);

} // namespace nacre::access
