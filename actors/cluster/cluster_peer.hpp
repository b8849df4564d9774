#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "actors/cluster/delivery_check.hpp"
#include "actors/cluster/peer_network.hpp"
#include "actors/cluster_interfaces.hpp"
#include "actors/runtime/cell.hpp"

namespace nacre {

/// Counts what this node exchanges with one peer. Any thread.
struct peer_counters {
  std::atomic<std::uint64_t> frames_sent{0};
  std::atomic<std::uint64_t> frames_received{0};
  std::atomic<std::uint64_t> frames_dropped{0};
  std::atomic<std::uint64_t> frames_unreadable{0};
  std::atomic<std::uint64_t> bytes_sent{0};
  std::atomic<std::uint64_t> bytes_received{0};
  std::atomic<std::uint64_t> records_sent{0};
  std::atomic<std::uint64_t> records_received{0};
  std::atomic<std::uint64_t> renewals_sent{0};
  std::atomic<std::uint64_t> verifies{0};
  /// Changes that are not sent or not acknowledged yet.
  std::atomic<std::size_t> pending{0};
  /// Since when there are such changes.
  std::atomic<steady_time> pending_since{never};
  /// Buckets whose digests differed in the last comparison.
  std::atomic<std::size_t> differing{0};
  /// Since when each comparison finds differences.
  std::atomic<steady_time> differing_since{never};
  /// When the last comparison was made.
  std::atomic<steady_time> verified{never};
};

/// A member's gRPC clients, as its last `client_load` message reports them.
struct peer_clients {
  std::atomic<std::uint64_t> count{0};
  std::atomic<bool> takes_more{false};
  /// When the message arrived.
  std::atomic<steady_time> reported{never};
};

/// How this node reaches another member: the link, the actors that use it, and counters. The
/// member's status is in the `cluster_view`. Any thread.
class cluster_peer {
public:
  /// @param name the member's address in the `cluster_view`
  /// @param listed the address to dial; if empty, `name` is dialled
  explicit cluster_peer(std::string name, const std::string& listed = {})
    : address(std::move(name)), dial_address(listed.empty() ? address : listed) {}

  const std::string address;
  const std::string dial_address;
  /// `address`, for the steps of traces.
  const shared_text shared_address{address};

  cell<distro_peer_actor> actor;
  cell<distro_sync_actor> sync;
  cell<distro_verify_actor> verify;
  cell<distro_load_actor> load;
  /// The link that it dialled. It outlives the actor, because the peer doesn't dial again.
  cell<std::shared_ptr<peer_link>> accepted;
  peer_counters counters;
  peer_clients clients;
  delivery_check deliveries;
  /// When its last frame arrived.
  std::atomic<steady_time> heard{never};
  /// The address at which this node has last reached it. Empty before that.
  cell<std::string> ip;
  /// Its last report. Null if there was none.
  cell<std::shared_ptr<const node_report>> report;

  /// Whether there is a link to send over.
  bool open() const { return link_.get() != nullptr; }

  /// The link to send over; null if there is none. Set by the `distro_peer` actor.
  void set_link(std::shared_ptr<peer_link> link) { link_.set(std::move(link)); }

  /// @returns false if the message is dropped, because there is no link or its queue is full
  bool send(std::int64_t own_incarnation, cluster_message message);

private:
  cell<std::shared_ptr<peer_link>> link_;
};

using cluster_peer_ptr = std::shared_ptr<cluster_peer>;

/// All other members by address. Any thread.
class peer_directory {
public:
  cluster_peer_ptr find(const std::string& address) const;
  std::vector<cluster_peer_ptr> all() const;
  void add(const cluster_peer_ptr& x);
  void remove(const std::string& address);

private:
  mutable std::mutex lock_;
  std::map<std::string, cluster_peer_ptr> peers_;
};

} // namespace nacre
