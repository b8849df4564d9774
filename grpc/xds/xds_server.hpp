#pragma once

#include "actors/node_context.hpp"
#include "net/grpc_port.hpp"

namespace nacre {

/// The port for xDS. It only listens while the node takes streams, because Istio uses the first
/// address that accepts a connection. The main thread starts and stops it.
class xds_server {
public:
  /// @param threads must run until `stop` has returned
  /// @throws std::runtime_error if a TLS file can't be used
  xds_server(io_threads& threads, caf::actor_system& system, const node_context_ptr& context);

  /// @throws std::runtime_error if the port can't be opened
  void start();

  /// Ends all streams, so that clients move to another node immediately.
  void stop(milliseconds grace) { port_.stop(grace); }

private:
  const node_context_ptr context_;
  grpc_port port_;
};

} // namespace nacre
