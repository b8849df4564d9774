#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

/// Users, roles and permissions, as the cluster stores them. Pure, any thread.
namespace nacre {

/// The role that allows everything, and the user who has it. Both names come from Nacos.
inline constexpr std::string_view admin_role = "ROLE_ADMIN";
inline constexpr std::string_view admin_name = "nacos";

struct user_record {
  /// The bcrypt hash of the password, as Nacos stores it.
  std::string password_hash;
  /// Tokens that were issued earlier are invalid. In seconds since 1970.
  std::int64_t tokens_from_s = 0;

  auto fields() { return std::tie(password_hash, tokens_from_s); }
};

/// Allows an action on all resources that match a pattern, see `resource_pattern.hpp`.
struct permission {
  std::string resource;
  /// `r`, `w` or `rw`
  std::string action;

  auto fields() { return std::tie(resource, action); }
  friend bool operator==(const permission&, const permission&) = default;
};

struct access_state {
  std::map<std::string, user_record, std::less<>> users;
  /// The roles of each user. A role exists as long as a user has it.
  std::map<std::string, std::vector<std::string>, std::less<>> roles;
  /// The permissions of each role. They stay when its last user is removed, so that another user
  /// can take over the role.
  std::map<std::string, std::vector<permission>, std::less<>> permissions;
  /// The key that signs tokens, if no key is configured. Empty until authentication is enabled or
  /// there is an administrator.
  std::string token_key;
  /// The account that a name such as `oidc:ann` is linked to, see `account_of`. Snapshots contain
  /// it separately.
  std::map<std::string, std::string, std::less<>> accounts;
  /// `user_record::tokens_from_s` of removed users of LDAP and OIDC, by their names and accounts.
  /// Snapshots contain it separately.
  std::map<std::string, std::int64_t> tokens_from_s;

  auto fields() { return std::tie(users, roles, permissions, token_key); }

  bool has_role(std::string_view user, std::string_view role) const;
  bool role_exists(std::string_view role) const;
  bool has_admin() const { return role_exists(admin_role); }
  bool has_several_admins() const;
};

} // namespace nacre
