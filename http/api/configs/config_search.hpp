#pragma once

#include <vector>

#include "http/api/configs/config_call.hpp"

namespace nacre {

/// The configurations of the request's namespace that match its parameters, in the order of their
/// creation. Only for calls that are marked as slow.
/// @param sorted only this many at the start are in that order
std::vector<config_entry_ptr> find_configs(const http_call& c, std::size_t sorted = SIZE_MAX);

} // namespace nacre
