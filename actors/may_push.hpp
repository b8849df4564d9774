#pragma once

#include "actors/node_context.hpp"

namespace nacre {

/// Whether a gRPC client may still get a push about a service or configuration, or about all that
/// match a pattern. Some SDKs never notice that they don't, so the log and the status report it.
/// Any thread.
bool may_push(node_context& node, connection& to, const protection& needed,
              const service_key_view& about);

} // namespace nacre
