#pragma once

#include <string>
#include <vector>

#include "config/options.hpp"
#include "outbound/identity/ldap_connection.hpp"

namespace nacre {

/// The groups of one user.
struct ldap_groups {
  std::vector<std::string> dns;
  /// The values of their `cn` that no group without this user has.
  std::vector<std::string> names;
  /// The other ones.
  std::vector<std::string> ambiguous_names;
};

/// Blocks and throws like `ldap_connection::search`.
/// @param dn, names those of the user's entry
ldap_groups read_ldap_groups(ldap_connection& server, const ldap_options& opts,
                             const std::string& dn, const std::vector<std::string>& names);

} // namespace nacre
