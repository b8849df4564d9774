#pragma once

#include <vector>

#include "actors/parts/bridge_part.hpp"

/// Finds out whether Nacos needs a login.
namespace nacre {

/// A client's read without a login. Neither Nacos' `auth_enabled` nor the need for the bridge's
/// user shows whether clients need one: both also follow the switch of the admin API.
nacos_query anonymous_read(nacos_api api);

/// @param pages answers to a request without a login. One refusal is enough
nacos_login login_in(const std::vector<nacos_page>& pages);

} // namespace nacre
