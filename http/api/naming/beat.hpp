#pragma once

#include "http/server/http_call.hpp"

/// Heartbeats of clients without gRPC.
namespace nacre {

/// v1 and v2 (Nacos `InstanceController.beat`). A full heartbeat describes the instance, which it
/// can register. A light one only names it.
std::optional<reply> heartbeat(http_call& c);

/// v3: only renews the lease of a registered instance.
std::optional<reply> heartbeat_v3(http_call& c);

} // namespace nacre
