#pragma once

#include <string>
#include <vector>

#include "config/options.hpp"

/// Checks the options of LDAP and OIDC. Pure, any thread.
namespace nacre {

/// Call this only if authentication is on. @throws config_error
void check_company_logins(const access_options& access);

/// One line for each setting that works, but is not safe.
std::vector<std::string> company_login_warnings(const access_options& access);

} // namespace nacre
