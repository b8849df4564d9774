#pragma once

#include <optional>

#include "http/server/http_call.hpp"
#include "protocol/request_sizes.hpp"

/// Reads the parameters of a request into `c.params`, within the limits for all calls.
namespace nacre {

/// The body of a GET request has no meaning, so it is never long.
inline bool has_long_body(const http_request& x) {
  return x.body.size() > short_body_bytes && !is_read(x.method);
}

/// Reads the query and a form in the body. @returns an error if they are invalid or too large
std::optional<reply> read_parameters(http_call& c);

/// Reads the query, and of a form only what can be a login.
void read_login_parameters(http_call& c);

} // namespace nacre
