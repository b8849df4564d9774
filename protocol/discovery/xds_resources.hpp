#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "protocol/discovery/targets.hpp"

/// The xDS resources for Envoy and gRPC clients, in protobuf's wire format. Each is encoded as a
/// field of the `DiscoveryResponse`.
namespace nacre {

enum class xds_kind : std::uint8_t {
  endpoints,
  clusters,
  listeners,
  service_entries,
  /// Gets no response, as in Nacos: Istio would take it for its settings.
  mesh_config,
  /// Has no resources.
  other,
};

inline constexpr std::string_view xds_endpoints_type =
  "type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment";
inline constexpr std::string_view xds_clusters_type =
  "type.googleapis.com/envoy.config.cluster.v3.Cluster";
inline constexpr std::string_view xds_listeners_type =
  "type.googleapis.com/envoy.config.listener.v3.Listener";

xds_kind xds_kind_of(std::string_view type_url);

/// The end of a `ClusterLoadAssignment`, which is the same for all names of a service. Empty if
/// there are no endpoints.
std::string xds_localities(const service_targets& targets);

/// The resource up to its localities.
std::string xds_assignment_start(std::string_view name, std::string_view localities);

/// A cluster with the endpoints of the same name.
std::string xds_cluster(std::string_view name);

/// A listener for gRPC clients that sends all calls to the cluster of the same name.
std::string xds_listener(std::string_view name);

/// A `DiscoveryResponse` without its resources. @param number its version and its nonce
std::string xds_response_start(std::string_view type_url, std::uint64_t number);

} // namespace nacre
