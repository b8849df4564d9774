#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/access_table.hpp"
#include "actors/tables/caller_table.hpp"
#include "actors/tables/known_logins.hpp"
#include "actors/tables/outside_logins.hpp"
#include "protocol/log_limiter.hpp"

namespace nacre {

/// The endpoints and keys of the OIDC provider. Equal pointers mean equal keys.
struct provider_version {
  std::shared_ptr<const provider_view> view = std::make_shared<const provider_view>();
};

/// Counts requests without a valid login or permission.
struct refused_requests {
  void add(steady_time now) {
    ++total;
    last = now;
  }

  std::atomic<std::uint64_t> total{0};
  std::atomic<steady_time> last{never};
};

/// Users and their permissions.
struct access_part {
  explicit access_part(const access_options& options) : table(options) {}

  access_table table;
  known_logins logins;
  /// How many passwords are checked in parallel. Set before the actors start.
  std::size_t checks_at_once = 1;
  nacre::outside_logins outside_logins;
  /// Written by the `oidc_keeper`.
  published<provider_version> provider{std::make_shared<const provider_version>()};

  /// Why the LDAP servers or the OIDC provider can't be used. Empty if they can.
  cell<std::string> provider_problem;
  /// Group names that the last login of a member found more than once in the directory, by
  /// `ldap_name_key`. Written by the `ldap_keeper`.
  cell<std::set<std::string>> ambiguous_groups;
  /// When a request may next propose a link to an account.
  mutable std::atomic<steady_time> next_link{never};
  /// Limits the lines about single users and callers.
  mutable log_limiter login_notes{20};

  /// Registrations and heartbeats.
  refused_requests refused_registrations;
  /// Subscriptions, lists, configurations and listeners.
  refused_requests refused_reads;
  caller_table callers;
  /// When the node last refused a caller from another machine, and which one.
  cell<std::pair<steady_time, std::string>> last_remote_caller;

  cell<access_keeper_actor> keeper;
  cell<ldap_keeper_actor> ldap;
  cell<oidc_keeper_actor> oidc;
  /// Null unless LDAP or OIDC is configured.
  std::shared_ptr<identity_servers> servers;

  /// The secret that commands on this machine use, see `actors/access/local_credential.hpp`. Never
  /// changes while requests are accepted. Empty if the node has none.
  std::string local_credential;
  /// The code for creating the first administrator, see `actors/access/first_admin.hpp`. Empty if
  /// there is none.
  cell<std::string> first_admin_code;
  /// The hashes of administrators, and whether each is that of `published_password`. Written by the
  /// `access_keeper`.
  cell<std::map<std::string, bool>> checked_hashes;
};

} // namespace nacre
