#pragma once

#include "http/server/http_call.hpp"

/// The calls that list the gRPC clients of this node.
namespace nacre {

std::optional<reply> show_connections(http_call& c);
std::optional<reply> show_connection_groups(http_call& c);

} // namespace nacre
