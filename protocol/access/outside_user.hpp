#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/access/access_state.hpp"

/// Users of an LDAP server or an OIDC provider. `actors/access/README.md` explains how they get
/// permissions. Pure, any thread.
namespace nacre {

inline constexpr std::string_view ldap_prefix = "ldap:";
inline constexpr std::string_view oidc_prefix = "oidc:";
inline constexpr std::string_view group_prefix = "group:";

/// The longest name of an outside user or a group, without its prefix.
inline constexpr std::size_t outside_name_bytes_max = 190;
/// Tokens contain the groups of their user, and have to fit into a URL.
inline constexpr std::size_t group_bytes_per_user_max = 2'048;

struct outside_user {
  /// With its prefix: `ldap:alice`.
  std::string name;
  /// Without their prefix.
  std::vector<std::string> groups;
  /// See `account_of`. Empty in tokens that an earlier release has issued.
  std::string account{};
  /// Further names of the same account, with their prefix.
  std::vector<std::string> other_names{};
  /// The distinguished names of the groups in a directory.
  std::vector<std::string> group_dns{};
  /// The provider has left out the groups, as Entra ID does if they are many. Not in the identity.
  bool lacks_groups = false;
};

/// A short text for a person, which stays the same if the person gets another name.
/// @param source what has assigned the id: the issuer, or the attribute of a directory
std::string account_of(std::string_view source, std::string_view id);

/// Whether both accounts have the same source, so that they differ only for different people.
bool are_comparable(std::string_view account, std::string_view other);

/// A name that only this account can have.
inline std::string name_with_account(const std::string& name, const std::string& account) {
  return name + '#' + account;
}

/// The account at the end of such a name. Empty for other names.
std::string account_in(std::string_view name);

/// The name of the user without the account, see `name_with_account`.
std::string label_of(const outside_user& x);

/// What stays of a link that an administrator has ended, so that the tokens of this account don't
/// bring it back. It is comparable to no account.
inline std::string unlinked(std::string_view account) { return '!' + std::string(account); }
inline bool is_unlinked(std::string_view link) { return link.starts_with('!'); }

/// Whether an OIDC name applies to nobody unless it is a `sub`, or `username-claim` is set.
bool is_bare_label(const access_state& state, std::string_view name);

/// Whether a user or a group can have this name, which has no prefix yet.
bool is_valid_outside_name(std::string_view name);

/// Whether the name starts with one of the three prefixes.
bool has_outside_prefix(std::string_view name);

/// Whether the name is that of one user of LDAP or OIDC.
inline bool is_outside_person(std::string_view name) {
  return name.starts_with(ldap_prefix) || name.starts_with(oidc_prefix);
}

/// The name for a user of Nacos. It stores the users of LDAP as `LDAP_alice`, with a password that
/// everyone knows, so they become entries.
std::string name_from_nacos(std::string name);

/// Whether the record only holds the roles of an outside user or a group. It has no password.
bool is_outside_entry(const access_state& state, std::string_view name);

/// The text that stands for the user in tokens, connections and relayed requests. It contains a
/// line break, so it is never the name of a local user. Leaves out invalid groups. If there are too
/// many groups, it prefers those that give permissions, and then names to distinguished names.
std::string make_identity(outside_user x,
                          const std::function<bool(const std::string& group)>& gives_permissions);

inline bool is_outside_identity(std::string_view text) { return text.ends_with('\n'); }

/// The reverse of `make_identity`.
outside_user read_identity(std::string_view identity);

} // namespace nacre
