#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/options.hpp"

/// The texts of requests to an LDAP server, with escaped names. Pure, any thread.
namespace nacre {

/// Escapes a value in a search filter (RFC 4515).
std::string escaped_for_filter(std::string_view value);

/// Escapes a value in a distinguished name (RFC 4514).
std::string escaped_for_dn(std::string_view value);

/// Whether a server may be asked about this password. It would take an empty one for an anonymous
/// login, and accept it.
bool is_possible_ldap_password(std::string_view password);

/// The distinguished name of the user if `user_dn` is a pattern. Otherwise, it has to be searched.
std::optional<std::string> dn_from_pattern(const ldap_options& opts, std::string_view name);

std::string user_filter(const ldap_options& opts, std::string_view name);
std::string group_filter(const ldap_options& opts, std::string_view dn, std::string_view name);

/// The name of a user in nacre, without its prefix. Servers ignore case and some spaces, so this
/// takes the spelling of the entry: each user has only one name.
/// @param stored the values of the entry's attribute for names
/// @returns nothing if none of them is the typed name
std::optional<std::string> stored_name(const ldap_options& opts, std::string_view typed,
                                       const std::vector<std::string>& stored);

} // namespace nacre
