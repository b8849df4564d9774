#pragma once

#include <functional>
#include <vector>

#include "actors/parts/bridge_part.hpp"

/// Finds out whether Nacos needs a login.
namespace nacre {

/// Sends a request to one or more servers.
using pages_source =
  std::function<void(const nacos_query_for&, std::function<void(const std::vector<nacos_page>&)>)>;

/// Sends reads without a login. Neither Nacos' `auth_enabled` nor the need for the
/// bridge's user shows whether clients need one: both also follow the switch of the admin API.
/// @param done also gets the answer of the first server
void read_anonymously(const pages_source& ask,
                      const std::function<void(nacos_login, const nacos_page&)>& done);

} // namespace nacre
