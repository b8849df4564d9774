#pragma once

#include <string>

#include "http/server/http_call.hpp"

namespace nacre {

/// What a follower needs to find out whether it can take over from this site. Like the other
/// feeds, it only ever gets new fields.
std::string standby_page(const http_call& c);

} // namespace nacre
