#pragma once

#include <optional>

#include "dns/dns_server.hpp"
#include "grpc/xds/xds_server.hpp"

namespace nacre {

/// The ports for DNS and xDS, if they are on. If one is taken, the node works without it and
/// reports a problem, because files of Nacos may switch them on for nobody.
class discovery_ports {
public:
  /// @throws std::runtime_error if a TLS file can't be used
  discovery_ports(io_threads& threads, caf::actor_system& system, const node_context_ptr& context);

  /// Sends the clients to other nodes.
  void stop();

private:
  std::optional<dns_server> dns_;
  std::optional<xds_server> xds_;
};

} // namespace nacre
