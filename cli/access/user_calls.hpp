#pragma once

#include <string>
#include <vector>

#include "cli/node_client.hpp"

/// Nacos gives permissions to roles. The commands give each user a role of the same name.
namespace nacre::cli {

bool user_exists(node_client& node, const std::string& user);

/// The other users who have the role with this user's name.
/// @param has_it set to whether the user has it
std::vector<std::string> others_with_role(node_client& node, const std::string& user,
                                          bool* has_it = nullptr);

/// Without the role that has the user's name.
std::vector<std::string> other_roles_of(node_client& node, const std::string& user);

/// As in `public:*:* rw`.
std::vector<std::string> permissions_of_role(node_client& node, const std::string& role);

/// The value of the parameter `grant`.
std::string permission_list(const std::vector<std::string>& resources, const std::string& action);

/// @param permissions from `permission_list`
/// @returns the other users who have the user's role, and so get the permissions too
std::vector<std::string> grant(node_client& node, const std::string& user,
                               const std::string& permissions);

/// Printable, and separated by commas.
std::string name_list(const std::vector<std::string>& names);

} // namespace nacre::cli
