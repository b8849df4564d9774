#pragma once

#include <memory>
#include <string>
#include <vector>

#include "actors/cluster/peer_network.hpp"
#include "config/options.hpp"
#include "grpc/link/link_protocol.hpp"
#include "net/io_threads.hpp"

namespace nacre {

/// Opens links to the `cluster_server`s of other nodes. Each `dial` opens a new link with its own
/// TCP connection, even if an earlier one to the same node is still open.
class grpc_peer_network final : public peer_network {
public:
  /// @param threads must run until this object is destroyed
  /// @param self `host:port` of this node, as its member list spells it
  /// @param run_id identifies this run of the node
  /// @throws std::runtime_error if a TLS file can't be used
  grpc_peer_network(io_threads& threads, const cluster_options& opts, std::string self,
                    const link_limits& limits = {}, std::uint64_t run_id = 0);

  /// Closes all links and waits until their listeners are notified. Must not run on an I/O thread.
  ~grpc_peer_network() override;

  /// The link closes when the returned object is destroyed. `listener` is kept until its
  /// `on_closed`, which is called exactly once.
  std::shared_ptr<peer_link> dial(const std::string& address,
                                  std::shared_ptr<peer_listener> listener) override;

private:
  struct links;
  class handle;

  const std::unique_ptr<links> links_;
};

} // namespace nacre
