#pragma once

#include "http/server/http_call.hpp"
#include "http/server/peer_answer.hpp"

/// The calls that list the gRPC clients of this node.
namespace nacre {

std::optional<reply> show_connections(http_call& c);
std::optional<reply> show_connection_groups(http_call& c);
answer_joiner join_connection_groups(const http_call& c);

} // namespace nacre
