#pragma once

#include "http/server/http_call.hpp"
#include "protocol/configs/make_publish.hpp"

namespace nacre {

/// The start of a rollout of this version. Refuses the request if it is invalid.
configs::publish proposed_rollout(const http_call& c, configs::publish_fields x);

} // namespace nacre
