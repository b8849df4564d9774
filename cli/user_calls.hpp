#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "cli/node_client.hpp"

/// Nacos gives permissions to roles. The commands give each user a role of the same name.
namespace nacre::cli {

bool user_exists(node_client& node, const std::string& user);

std::vector<std::string> users_with_role(node_client& node, const std::string& role);

/// As in `public:*:* rw`.
std::vector<std::string> permissions_of_role(node_client& node, const std::string& role);

/// Removes the permissions that `grant` gave a removed user. Otherwise, another user with this name
/// would get them with the first permission. Nacos' API keeps them, as another user could take over
/// the role.
void remove_own_permissions(node_client& node, const std::string& user, std::ostream& out);

/// @returns the other users who have the user's role, and so get the permission too
std::vector<std::string> grant(node_client& node, const std::string& user,
                               const std::string& resource, const std::string& action,
                               std::ostream& out);

/// Printable, and separated by commas.
std::string name_list(const std::vector<std::string>& names);

} // namespace nacre::cli
