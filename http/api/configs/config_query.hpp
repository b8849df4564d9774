#pragma once

#include "http/server/http_call.hpp"

namespace nacre {

/// Answers a client with the version of the named configuration that it sees, in all versions of
/// the API.
std::optional<reply> query_config(http_call& c);

/// Whether the content of the named configuration must be read from the disk.
bool needs_disk(const http_call& c);

} // namespace nacre
