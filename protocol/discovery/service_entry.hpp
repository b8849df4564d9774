#pragma once

#include <string>
#include <string_view>

#include "protocol/discovery/istio_ports.hpp"

namespace nacre {

/// A service as Istio's `ServiceEntry`, with its field in the `DiscoveryResponse`. Each protocol
/// has its own entry, because all endpoints of an entry serve all its ports. The same data gives
/// the same bytes on every node.
/// @param name the result of `host_name_of`
std::string istio_service_entries(std::string_view name, const istio_rules& rules,
                                  const istio_ports& ports, const service_targets& callable);

} // namespace nacre
