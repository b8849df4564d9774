#pragma once

#include <string_view>
#include <vector>

#include "actors/node_context.hpp"

namespace nacre {

/// The TLS certificate of a port of this node.
struct port_certificate {
  /// `http`, `grpc`, `cluster` or `xds`.
  std::string_view port;
  wall_time expires_at{};
  const certificate_state* state = nullptr;

  /// Also true once it has expired.
  bool expires_soon(wall_time now) const { return expires_at < now + certificate_notice; }
};

/// Only of the ports that use TLS.
std::vector<port_certificate> certificates_of(const node_context& node);

} // namespace nacre
