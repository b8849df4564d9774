#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"

/// How many gRPC clients the nodes of a cluster have. Any thread.
namespace nacre {

class cluster_peer;

/// The gRPC clients of one node.
struct node_load {
  std::string address;
  std::int64_t incarnation = 0;
  /// Empty if it has not reported them recently.
  std::optional<std::size_t> clients;
  /// Whether it is ready for more.
  bool takes_clients = false;

  friend bool operator==(const node_load&, const node_load&) = default;
};

/// Whether clients may move to this node.
bool takes_clients(const node_context& context);

/// Whether this node has the replicated data, votes, and can write to its disk.
bool can_write(const node_context& context);

/// Whether this node is the Raft leader, or is connected to it.
bool reaches_leader(const node_context& context);

/// Sends to another member the number of clients, whether an operator drains this node, its
/// `node_report` and its `node_condition`. Leaves out what its release doesn't understand.
void report_state(const node_context& context, cluster_peer& to);

/// All other members, sorted by address.
std::vector<node_load> loads_of_others(const node_context& context);

/// The other members to which clients may move.
std::vector<node_load> nodes_for_clients(const node_context& context);

} // namespace nacre
