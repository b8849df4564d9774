#pragma once

#include <string>

#include "actors/base/identity_servers.hpp"
#include "config/options.hpp"
#include "config/service_url.hpp"

namespace nacre {

/// Checks a password with libldap, and reads the groups of its user. Blocks until the server has
/// answered, or until another thread shuts the socket down.
/// @param socket blocking, and connected to `server`. The caller closes it
ldap_answer log_in_to_ldap(int socket, const service_url& server, const access_options& opts,
                           const std::string& name, const std::string& password);

/// The same for the steps that need no user.
ldap_answer check_ldap_server(int socket, const service_url& server, const access_options& opts);

} // namespace nacre
