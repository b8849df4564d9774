#pragma once

#include <functional>
#include <vector>

#include "http/server/http_call.hpp"

namespace nacre {

/// Whether the caller may see a service, or the client of a gRPC connection, as an actor. Can be
/// used after the request.
member_filter visible_members(const http_call& c);

/// The services that changed last, and the gRPC connections whose clients sent something last: a
/// few of each. Slow: visits all of them.
std::vector<named_child> active_actors(const node_context& node, const member_filter& may_see);

} // namespace nacre
