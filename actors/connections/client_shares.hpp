#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "actors/cluster/client_loads.hpp"

namespace nacre {

/// Decides how many gRPC clients leave this node, and where they go. Has no clock, timer or link.
class client_shares {
public:
  client_shares(std::size_t own, std::vector<node_load> others);

  /// How many clients this node has above its even share. 0 if that is unknown, or if it has at
  /// most `tolerance_percent` more than the average.
  std::size_t surplus(std::size_t tolerance_percent) const;

  /// The node for the next client: the one with the fewest, including those already sent there.
  /// Null if there is no other node.
  const node_load* next();

private:
  std::size_t own_;
  std::vector<node_load> others_;
  /// Some nodes have a release that doesn't report its clients.
  bool is_complete_ = true;
};

/// The request that moves a client to the member `address`. SDKs only compare the host with their
/// own list of servers. So if several members have the same host, the client has to choose. The
/// Go SDK and unknown ones also get no target, because they may retry an unreachable node for ever.
reset_connection request_to_move(const node_context& context, const connection& client,
                                 const std::string& address);

} // namespace nacre
