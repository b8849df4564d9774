#pragma once

#include "http/server/http_request.hpp"
#include "protocol/time.hpp"

namespace nacre {

/// How long a long poll waits for a change. Zero for other requests.
milliseconds poll_patience(const http_request& x);

} // namespace nacre
