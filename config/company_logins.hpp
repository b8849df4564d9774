#pragma once

#include <string>
#include <vector>

#include "config/options.hpp"

/// Checks the options of LDAP and OIDC. Pure, any thread.
namespace nacre {

/// Adds a line for each problem. Call this only if authentication is on.
void check_company_logins(std::vector<std::string>& errors, const access_options& access);

/// One line for each setting that works, but is not safe.
std::vector<std::string> company_login_warnings(const access_options& access);

} // namespace nacre
