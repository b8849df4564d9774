#pragma once

#include "http/api/configs/config_call.hpp"

namespace nacre {

/// The configurations of the request's namespace that match its parameters, in the order of their
/// creation. Only for calls that are marked as slow.
found_configs find_configs(const http_call& c, std::size_t limit = SIZE_MAX);

} // namespace nacre
