#pragma once

#include <string>
#include <string_view>

#include "protocol/discovery/targets.hpp"

namespace nacre {

/// A service as Istio's `ServiceEntry`, with its field in the `DiscoveryResponse`. The same data
/// gives the same bytes on every node. Empty if no instance has an IP address and a port.
/// @param name the result of `host_name_of`
/// @param instances all of them, so that the port and the protocol don't depend on their health
std::string istio_service_entry(std::string_view name, std::string_view suffix,
                                const service_targets& instances, const service_targets& callable);

} // namespace nacre
