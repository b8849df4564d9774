#pragma once

#include <string>

#include "actors/node_context.hpp"
#include "http/server/reply.hpp"

namespace nacre {

/// The answer to a login: a token, or the error.
/// @param identity see `access_table::find`. For a failed login, the name in the request
/// @param checked whether the login is right
reply login_reply(const node_context& node, dialect how, const std::string& identity,
                  const outcome& checked);

} // namespace nacre
