#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/access/access_state.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/access/protection.hpp"
#include "protocol/access/resource_pattern.hpp"

namespace nacre {

/// Users, roles and permissions, prepared for decisions. Immutable, any thread.
class access_view {
public:
  struct grant {
    resource_pattern resource;
    bool can_read = false;
    bool can_write = false;
  };

  struct user {
    std::string name;
    std::string password_hash;
    /// Tokens that were issued earlier are invalid. In seconds since 1970.
    std::int64_t tokens_from_s = 0;
    bool is_admin = false;
    /// The permissions of each of the user's roles.
    std::vector<std::shared_ptr<const std::vector<grant>>> grants{};
    std::vector<std::string> roles{};
    /// Empty for a local user, see `make_identity`.
    std::string outside_identity{};
    // Only of outside users:
    /// See `account_of`.
    std::string account{};
    /// All names of the user, except for those that are linked to another account.
    std::vector<std::string> names{};
    /// Those of them that are not linked to the account yet.
    std::vector<std::string> unlinked_names{};
    /// Those of the unlinked names that have an entry.
    std::vector<std::string> unlinked_entries{};
    /// The `password_mark` of a local user.
    std::string mark{};

    /// The text with which `access_table::find` finds the user again.
    const std::string& identity() const {
      return outside_identity.empty() ? name : outside_identity;
    }
  };

  access_view() = default;
  explicit access_view(std::shared_ptr<const access_state> state);

  /// Null if there is no such user.
  const user* find(std::string_view name) const;
  /// An outside user, with the roles of its own entries and of the entries of its groups. Nothing
  /// if a local user has its name.
  std::optional<user> outsider(std::string_view identity,
                               const std::vector<std::string>& admin_groups) const;
  /// The entries of a group. @param is_ldap whether names are compared as in a directory
  std::vector<const user*> entries_of_group(const std::string& group, bool is_ldap) const;
  /// Whether the name is linked to this account.
  bool is_linked(std::string_view name, std::string_view account) const;
  bool has_admin() const { return has_admin_; }
  const access_state& state() const { return *state_; }

private:
  /// Null unless there is a record with this name, and it has no password.
  const user* find_entry(std::string_view name) const;
  std::vector<std::string> names_of(const outside_user& who) const;
  std::int64_t tokens_from_s(const outside_user& who) const;

  std::shared_ptr<const access_state> state_ = std::make_shared<access_state>();
  std::map<std::string, user, std::less<>> users_;
  /// The reverse of `access_state::accounts`.
  std::multimap<std::string_view, std::string_view> names_by_account_;
  /// The names of the entries of groups, by `ldap_name_key`.
  std::multimap<std::string, std::string> ldap_groups_;
  /// `access_state::tokens_from_s` by `folded_case`.
  std::map<std::string, std::int64_t> tokens_from_s_;
  bool has_admin_ = false;
};

/// Whether `names` contains the group. @param is_ldap see `entries_of_group`
bool lists_group(const std::vector<std::string>& names, const std::string& group, bool is_ldap);

/// Whether a caller may do this. No other place decides that.
/// @param caller null without a valid login
bool is_allowed(const access_view::user* caller, const access_request& x);

/// False if `is_allowed` refuses this caller whatever the request names.
bool may_be_allowed(const access_view::user* caller, const protection& needed,
                    access_action action);

} // namespace nacre
