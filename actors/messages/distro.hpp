#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/base/ticket.hpp"
#include "actors/runtime/local_message.hpp"
#include "actors/tables/lease.hpp"
#include "actors/tables/trace_ring.hpp"
#include "protocol/wire/cluster_message.hpp"

/// Messages between the actors of a node about its cluster.
namespace nacre {

class peer_link;

// --- to `membership` ---

/// The list of members was read again.
struct members_listed {
  /// `host:port` of every member including this node, sorted.
  std::vector<std::string> addresses;
};

/// The part of a heartbeat about one other member.
struct other_heard {
  std::string address;
  std::int64_t incarnation = 0;
  /// When any node last received a message from it. Empty if the peer found out that it is dead.
  std::optional<steady_time> last_alive;
};

/// Content of a peer's heartbeat.
struct heartbeat_content {
  bool loaded = false;
  std::uint64_t records = 0;
  /// When the peer last received a message from this node. Empty if never.
  std::optional<steady_time> heard_us;
  std::vector<other_heard> others;
};

/// A peer has sent something. Its `distro_peer` sends this for each heartbeat, and from time to
/// time for other frames.
struct peer_heard {
  std::string peer;
  std::int64_t incarnation = 0;
  steady_time at{};
  /// Whether this node's link to it is open.
  bool link_open = false;
  /// Empty for other frames.
  std::optional<heartbeat_content> heartbeat;
};

/// A peer announced that it stops.
struct peer_left {
  std::string peer;
  std::int64_t incarnation = 0;
};

/// A peer reports whether an operator has taken it out of service.
struct drain_reported {
  std::string peer;
  std::int64_t incarnation = 0;
  bool drained = false;
};

/// The content of a peer's `node_condition`.
struct condition_reported {
  std::string peer;
  /// Its wall clock minus this node's steady clock.
  /// Nothing if the report is too old to tell.
  std::optional<milliseconds> wall_offset;
  std::vector<std::string> failing_writers;
};

/// Why a link closed or never opened.
enum class link_end : std::uint8_t {
  /// It broke or was closed, or there is no answer.
  closed,
  /// The peer's machine refused the connection: no process listens on that port.
  refused,
  /// A node answers, but the two nodes can't prove to each other that they belong to one cluster.
  unproved,
  /// The peer runs a release from before the previous one.
  too_old,
  /// The peer says that this node was removed from the member list.
  not_a_member,
  /// The address leads to this node itself.
  itself,
  /// One node doesn't accept the certificate of the other, or only one uses TLS.
  tls_failed,
  /// DNS gave no address for its name.
  unresolved,
};

/// The link to a peer opened, closed or did not open.
struct link_changed {
  std::string peer;
  bool open = false;
  link_end end = link_end::closed;
  /// Why this node can't dial the peer. It may still be able to use a link that the peer dialled.
  std::string why = {};
};

/// A link opened. The peer proved that it belongs to the cluster, and says who it is.
struct peer_introduced {
  /// The peer's address in this node's member list. Equals `name` if the peer dialled.
  std::string listed;
  /// The peer's address in its own member list.
  std::string name;
  wire_level level = baseline_level;
  /// Sends frames back over a link that the peer dialled. May be null.
  std::shared_ptr<peer_link> back = nullptr;
  /// Empty if the peer doesn't report it.
  std::string release = {};
};

/// A peer reports which members were removed from its member list.
struct removals_reported {
  std::string peer;
  std::vector<std::string> addresses;
};

/// A peer knows a later incarnation of this node, whose clock must have gone back.
struct outbid_incarnation {
  std::int64_t known = 0;
};

/// A `distro_load` has loaded everything, or can't continue.
struct load_ended {
  std::string peer;
  bool complete = false;
  /// Where another load can continue. Empty if that is not known.
  std::optional<std::uint32_t> next_bucket;
};

/// The node is about to stop. Its peers are notified of that, but no longer of closed connections.
struct leave_cluster {};
/// The peers were notified.
struct left_cluster {};

/// INTERNAL: restart a failed `distro_peer`.
struct respawn_peer {
  std::string address;
};

// --- to a `distro_peer` ---

/// The link that this node dialled has opened.
struct link_opened {
  /// Number of the attempt, to ignore messages about earlier ones.
  std::uint64_t dial = 0;
  /// As the peer's own member list spells it.
  std::string name;
  wire_level level = baseline_level;
  /// Empty if the peer doesn't report it.
  std::string release = {};
  std::string ip = {};
};

/// The link that the peer dialled has opened or closed: see `cluster_peer::accepted`.
struct accepted_link_changed {};

/// The link has closed, or could not be opened.
struct link_closed {
  std::uint64_t dial = 0;
  link_end end = link_end::closed;
  std::string why;
};

/// The peer sent a frame.
struct peer_frame {
  std::string bytes;
};

/// INTERNAL: dial again.
struct dial_again {
  std::uint64_t dial = 0;
};

class peer_survey;

/// An operator's request to all nodes. `survey` receives the peer's answer, and is released if
/// there is none.
struct ask_peer {
  std::shared_ptr<peer_survey> survey;
};

// --- to the children of a `distro_peer` ---

/// A record, and the change that made it due.
struct changed_record {
  lease_ptr lease;
  change_id id;
};

/// Clients changed what they publish. One message contains all changes that a client shard or
/// connection client made in one batch. The peer receives the state at the time of sending.
struct client_changed {
  static constexpr const char* event = "ClientChangedEvent";
  std::shared_ptr<const std::vector<changed_record>> records;
};

/// Sent by the `alarm` of a `distro_sync`, for all changes that are due.
struct distro_delay_task {
  static constexpr const char* event = "DistroDelayTask";
  std::uint64_t number = 0;
};

/// The link to the peer has opened or closed.
struct link_state {
  bool open = false;
};

/// Compare the records with the peer's, without waiting for the next regular comparison.
struct start_comparison {};

/// Load everything that the peer holds, from this bucket on.
struct begin_load {
  static constexpr const char* event = "DistroLoadDataTask";
  std::uint32_t from_bucket = 0;
};

/// Queries return everything in the last chunk of the snapshot.
struct chunk_taken {
  std::uint32_t next_bucket = 0;
};

// --- to client shards ---

/// Records of clients of this shard, sent by a peer.
struct sync_records {
  /// Address of the peer.
  std::string from;
  std::vector<instance_record> records;
  /// Released once queries return every record. May be null.
  ticket_ptr done;
};

/// The `lease_table` has got its first heartbeat to forward.
struct beats_waiting {};

/// The view of the cluster has changed.
struct cluster_changed {
  static constexpr const char* event = "MembersChangeEvent";
  /// Other nodes have become responsible for clients.
  bool responsibility_changed = false;
  /// Nodes went down, or their connections were lost.
  bool losses = false;
  /// Other nodes run health checks.
  bool checkers_changed = false;
};

/// The regular check has found this record overdue, without a running node, or missing in its list.
struct check_record {
  lease_ptr lease;
};

/// INTERNAL: continue to assign leases to their responsible nodes, or to remove lost connections.
struct reassign_more {};

// --- to actors that change records ---

/// INTERNAL: notify peers of all changes since the last such message.
struct announce_changes {};

} // namespace nacre
