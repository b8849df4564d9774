#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/base/pause_detector.hpp"
#include "actors/cluster/cluster_peer.hpp"
#include "actors/cluster/cluster_view.hpp"
#include "actors/cluster/link_refusals.hpp"
#include "actors/cluster/peer_network.hpp"
#include "actors/cluster/recent_registrations.hpp"
#include "actors/cluster_interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/replica_table.hpp"

namespace nacre {

/// Cluster data that all actors of a node share. A standalone node has none. Any thread.
struct cluster_context {
  /// @param own_address `host:port`, as the other nodes list it
  /// @param incarnation number of this run, higher than those of earlier runs unless the clock of
  ///   this machine went back
  cluster_context(std::string own_address, std::int64_t incarnation,
                  const std::vector<std::string>& members);

  const std::string self;
  replica_table replicas;
  recent_registrations registrations;
  peer_directory peers;
  link_refusals refusals;
  /// Only `membership` ticks.
  pause_detector pauses;
  /// The data on this node's disk shows that its cluster had other members. Set before the actors
  /// start.
  bool had_members = false;
  std::shared_ptr<peer_network> network;
  cell<membership_actor> membership;
  cell<beat_relay_actor> beat_relay;
  /// Never null. Only `membership` replaces it.
  cell<cluster_view_ptr> view;

  cluster_view_ptr now() const { return view.get(); }

  /// Whether this node may answer clients.
  bool serves() const { return now()->serves(); }

  /// The newest level that all members understand.
  wire_level common_level() const { return now()->common_level(assumed_level_); }

  /// The cluster has had this level, so it also applies to members that this node can't reach.
  void assume_level(wire_level level);
  /// This node joins another cluster.
  void forget_level() { assumed_level_ = baseline_level; }

  /// @returns false if the message is dropped, because there is no link or its queue is full
  bool send(cluster_peer& to, cluster_message message) const {
    return to.send(now()->incarnation(), std::move(message));
  }

  // The next three look for evidence if they have none. So ask again after
  // `delivery_check::interval`.

  /// Whether the link no longer carries what was sent at that time.
  bool has_arrived(cluster_peer& to, steady_time sent, steady_time now) const;
  /// Whether the answer to a request of that time would have arrived.
  bool has_answered(cluster_peer& to, steady_time asked, steady_time now) const;
  /// Whether to give up a request without an answer, which is not the case on a link that is only
  /// slow.
  bool is_lost(cluster_peer& to, steady_time asked, milliseconds timeout, steady_time now) const;

  /// Call this for each `record_batch` that is sent or received. Changes queue up if it is long.
  void note_batch(std::size_t bytes, steady_time now);
  /// Whether many changes are on their way between nodes.
  bool has_backlog(steady_time now) const;

  /// Describes an incarnation of a node. Its connections share the object.
  connection_owner_ptr owner(const std::string& node, std::int64_t incarnation);

private:
  void send_marker(cluster_peer& to, steady_time now) const;

  std::atomic<wire_level> assumed_level_{baseline_level};
  std::atomic<steady_time> long_batch_at_{never};
  std::mutex owners_lock_;
  std::map<std::string, connection_owner_ptr> owners_;
};

/// Whether all members understand messages and log entries of `level`.
/// @param cluster null in a standalone node, which has no other members
inline bool members_understand(wire_level level, const std::shared_ptr<cluster_context>& cluster) {
  return !cluster || cluster->common_level() >= level;
}

/// Why `peer` can't answer messages of `level` now, for operators. Empty if it can. Without a
/// level, a link is enough, even if the peer is not in the view.
std::string_view silent_because(const cluster_context& cluster, const cluster_peer& peer,
                                std::optional<wire_level> level);

} // namespace nacre
