#pragma once

#include <optional>
#include <span>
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

/// Whether the name of a group is a distinguished name, and not only a `cn`.
bool is_distinguished_name(std::string_view name);

/// The same text for all spellings that a directory takes for the same `cn` or distinguished name.
std::string ldap_name_key(std::string_view name);

/// The name with which the user logs in at the server, if `user_dn` is a pattern.
std::optional<std::string> login_from_pattern(const ldap_options& opts, std::string_view name);

std::string user_filter(const ldap_options& opts, std::string_view name);
/// @param names all names of the user, as the entry spells them
std::string group_filter(const ldap_options& opts, std::string_view dn,
                         const std::vector<std::string>& names);
/// Finds the groups that have one of these names, even empty ones.
std::string namesake_filter(const ldap_options& opts, std::span<const std::string> names);

/// Whether entries with this `objectClass` describe people.
bool is_class_of_people(std::string_view object_class);

/// The names of a user in nacre, without their prefix. Servers ignore case and some spaces, so this
/// takes the spelling of the entry. The order doesn't depend on which name was typed.
/// @param stored the values of the entry's attribute for names
/// @returns none if none of them is the typed name
std::vector<std::string> stored_names(const ldap_options& opts, std::string_view typed,
                                      std::string_view dn, std::vector<std::string> stored);

} // namespace nacre
