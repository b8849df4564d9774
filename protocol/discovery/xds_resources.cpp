#include "protocol/discovery/xds_resources.hpp"

#include <map>
#include <utility>

#include "protocol/discovery/protobuf_fields.hpp"

// The variables have the names of Envoy's messages, whose numbers of fields they use.
namespace nacre {

namespace {

constexpr std::uint64_t xds_resources_field = 2;

std::string lb_endpoint(const service_target& x) {
  using namespace protobuf;
  auto socket_address = bytes(2, x.host) + number(3, x.port);
  auto endpoint = bytes(1, bytes(1, socket_address));
  auto load_balancing_weight = number(1, x.share);
  return bytes(1, endpoint) + bytes(4, load_balancing_weight);
}

} // namespace

xds_kind xds_kind_of(std::string_view type_url) {
  if (type_url == xds_endpoints_type)
    return xds_kind::endpoints;
  if (type_url == xds_clusters_type)
    return xds_kind::clusters;
  if (type_url == xds_listeners_type)
    return xds_kind::listeners;
  if (type_url.starts_with("networking.istio.io/") && type_url.ends_with("/ServiceEntry"))
    return xds_kind::service_entries;
  return type_url == "core/v1alpha1/MeshConfig" ? xds_kind::mesh_config : xds_kind::other;
}

/// One locality for each cluster and weight, because gRPC ignores the weights of endpoints.
std::string xds_localities(const service_targets& targets) {
  using namespace protobuf;
  struct members {
    std::string lb_endpoints;
    std::uint64_t shares = 0;
  };
  std::map<std::pair<std::string_view, std::uint32_t>, members> groups;
  for (auto& x : targets.all) {
    if (!x.is_endpoint())
      continue;
    auto& group = groups[{x.cluster.str(), x.weight_hundredths}];
    group.lb_endpoints += bytes(2, lb_endpoint(x));
    group.shares += x.share;
  }
  std::string out;
  for (auto& [key, group] : groups) {
    auto locality = bytes(2, key.first) + bytes(3, "weight-" + std::to_string(key.second));
    auto load_balancing_weight = number(1, group.shares);
    out += bytes(2, bytes(1, locality) + group.lb_endpoints + bytes(3, load_balancing_weight));
  }
  return out;
}

std::string xds_assignment_start(std::string_view name, std::string_view localities) {
  using namespace protobuf;
  auto assignment = bytes(1, name);
  auto wrapped = bytes(1, xds_endpoints_type) + start(2, assignment, localities.size());
  return start(xds_resources_field, wrapped, localities.size());
}

std::string xds_cluster(std::string_view name) {
  using namespace protobuf;
  constexpr std::uint64_t type_eds = 3, version_3 = 2;
  auto config_source = bytes(3, "") + number(6, version_3); // from this stream
  auto eds_cluster_config = bytes(1, config_source);
  auto cluster = bytes(1, name) + number(2, type_eds) + bytes(3, eds_cluster_config);
  return any(xds_resources_field, xds_clusters_type, cluster);
}

std::string xds_listener(std::string_view name) {
  using namespace protobuf;
  constexpr std::string_view router_type =
    "type.googleapis.com/envoy.extensions.filters.http.router.v3.Router";
  constexpr std::string_view manager_type = "type.googleapis.com/envoy.extensions.filters.network."
                                            "http_connection_manager.v3.HttpConnectionManager";
  auto route_match = bytes(1, ""); // the prefix of all paths
  auto route_action = bytes(1, name);
  auto route = bytes(1, route_match) + bytes(2, route_action);
  auto virtual_host = bytes(1, name) + bytes(2, "*") + bytes(3, route);
  auto route_configuration = bytes(1, name) + bytes(2, virtual_host);
  auto http_filter = bytes(1, "router") + any(4, router_type, "");
  auto http_connection_manager = bytes(4, route_configuration) + bytes(5, http_filter);
  auto api_listener = any(1, manager_type, http_connection_manager);
  return any(xds_resources_field, xds_listeners_type, bytes(1, name) + bytes(19, api_listener));
}

std::string xds_response_start(std::string_view type_url, std::uint64_t number) {
  using protobuf::bytes;
  auto text = std::to_string(number);
  return bytes(1, text) + bytes(4, type_url) + bytes(5, text);
}

} // namespace nacre
