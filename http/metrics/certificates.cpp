#include "http/metrics/certificates.hpp"

#include <utility>

namespace nacre {

std::vector<port_certificate> certificates_of(const node_context& node) {
  auto& connections = node.connections;
  const std::pair<std::string_view, const certificate_state*> ports[] = {
    {"http", &connections.http_certificate},
    {"grpc", &connections.grpc_port.certificate},
    {"cluster", &connections.cluster_port.certificate},
    {"xds", &node.discovery.xds.port.certificate},
  };
  std::vector<port_certificate> all;
  for (auto& [port, state] : ports)
    if (auto expires_s = state->expires_s.load(); expires_s != 0)
      all.push_back({port, wall_time(milliseconds(expires_s * 1'000)), state});
  return all;
}

} // namespace nacre
