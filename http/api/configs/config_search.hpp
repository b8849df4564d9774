#pragma once

#include <vector>

#include "http/api/configs/config_call.hpp"

namespace nacre {

/// The configurations of the request's namespace that match its parameters, in the order of their
/// creation. Only for calls that are marked as slow.
std::vector<config_entry_ptr> find_configs(const http_call& c);

} // namespace nacre
