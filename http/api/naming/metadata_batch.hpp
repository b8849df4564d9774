#pragma once

#include "http/server/http_call.hpp"

namespace nacre {

/// PUT adds metadata to several instances of a service, or to all of them. DELETE removes it.
std::optional<reply> change_metadata(http_call& c);

} // namespace nacre
