#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "actors/base/published.hpp"
#include "config/options.hpp"
#include "protocol/access/access_view.hpp"
#include "protocol/access/outside_user.hpp"

namespace nacre {

/// The APIs that can be protected separately.
enum class access_scope : std::uint8_t {
  /// Everything that has no other scope, including gRPC.
  client,
  /// The v3 admin API.
  admin,
  /// The v3 console API.
  console,
  /// The management of users. It is always protected.
  users,
};

/// Users and permissions that requests are checked against. Only `state_publisher` replaces them,
/// and any thread may read them.
class access_table {
public:
  struct version {
    access_view view;
    /// Tokens may be signed with any of these keys. The first one signs new tokens. Empty if there
    /// is no key yet. Equal pointers mean equal keys.
    std::shared_ptr<const std::vector<std::string>> token_keys;
    /// Unique in the process.
    std::uint64_t number = 0;
  };

  /// @throws config_error if a configured key is invalid
  explicit access_table(const access_options& opts);

  void set(std::shared_ptr<const access_state> state);

  /// Whether this node would know an administrator if there were one. Only `store` calls this.
  void set_complete(bool x) { is_complete_ = x; }
  bool is_complete() const { return is_complete_; }

  /// Valid until the thread calls this again.
  const version& now() const { return current_.get(); }

  /// The user with this identity: the name of a local user, or the result of `identity_of`. Null if
  /// there is none. Valid until the thread reads this table again, so `identity` must be a copy.
  const access_view::user* find(std::string_view identity) const;

  /// The identity of a user whom an LDAP server or the OIDC provider has accepted.
  std::string identity_of(outside_user x) const;

  /// Whether an option or an entry names this group.
  bool names_ldap_group(const std::string& group) const;

  /// Whether requests need a login.
  bool protects(access_scope scope) const;

  /// Whether any API needs logins.
  bool is_enabled() const;

  /// Seconds until a new token expires.
  std::uint32_t token_seconds() const { return options_.token_seconds; }

private:
  std::shared_ptr<const version> make_version(std::shared_ptr<const access_state> state) const;

  const access_options options_;
  const std::shared_ptr<const std::vector<std::string>> configured_keys_;
  /// Outside users in one of these groups are administrators.
  const std::vector<std::string> admin_groups_;
  published<version> current_;
  std::atomic<bool> is_complete_{true};
};

} // namespace nacre
