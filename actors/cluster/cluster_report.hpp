#pragma once

#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "actors/node_context.hpp"
#include "protocol/text/json_writer.hpp"

/// Reports about the cluster for operators, as JSON (`GET /nacre/admin/cluster`). Pure, any thread.
namespace nacre {

/// Writes a peer's link, lag, pending changes and last comparison into the current JSON object.
void write_peer_fields(json_writer& out, const member& known, const peer_counters& counters,
                       steady_time now);

/// Writes this node's status, the hash ring, and the status and counters of each member.
/// @param node a member of a cluster
void write_cluster(json_writer& out, const node_context& node);

/// Maximum number of differences listed. Further ones are only counted.
constexpr std::size_t differences_max = 100;

/// Compares the records that two nodes have of one service. Writes the fields `equal`, `records`
/// (number of records on the other node) and `differences` into the current JSON object.
/// @returns whether the records are equal
bool write_differences(json_writer& out, const std::vector<instance_record>& here,
                       const std::vector<instance_record>& there);

/// Clients that other nodes are responsible for, and their instances.
struct elsewhere_counts {
  /// gRPC connections to other nodes that publish instances.
  std::int64_t connections = 0;
  /// Clients that send heartbeats and publish instances.
  std::int64_t beating_clients = 0;
  /// Instances of all these clients.
  std::int64_t instances = 0;
};

/// Returns zeros if `cluster` is null. Reads all records, so the time grows with their number.
elsewhere_counts count_elsewhere(const cluster_context* cluster);

} // namespace nacre
