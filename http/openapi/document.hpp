#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "http/server/api_call.hpp"

namespace nacre::openapi {

/// The OpenAPI document of these calls, as JSON. Throws if one has no description.
/// @param server the URL without a path, or `/`
std::string document(const std::vector<api_call>& calls, std::string_view server,
                     std::string_view context_path);

} // namespace nacre::openapi
