#pragma once

#include <memory>

#include "actors/base/identity_servers.hpp"
#include "config/options.hpp"

namespace nacre {

/// Starts the threads that ask LDAP servers or the OIDC provider. Null if neither is configured.
/// Destroying the result waits for the running LDAP requests, at most for their timeout.
/// @throws std::runtime_error if the file with trusted certificates can't be used
std::shared_ptr<identity_servers> start_identity_servers(const access_options& opts);

} // namespace nacre
