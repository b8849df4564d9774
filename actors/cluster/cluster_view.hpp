#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/messages/distro.hpp"
#include "actors/runtime/clocks.hpp"
#include "actors/tables/replica_table.hpp"
#include "protocol/model/client_id.hpp"
#include "protocol/model/responsible_node.hpp"
#include "protocol/wire/level.hpp"

/// A snapshot of what a node knows about its cluster.
namespace nacre {

enum class member_state : std::uint8_t {
  up,
  /// Silent for a while, but still responsible for its clients.
  suspicious,
  /// Silent for longer, or dead. Other nodes are responsible for its clients.
  down,
};

std::string_view to_string(member_state x);

/// A connection counts as broken if no heartbeat has arrived for this long. Must be several times
/// the interval between heartbeats.
inline constexpr milliseconds heartbeat_patience{3'000};

/// A node of the cluster, which may be this one.
struct member {
  /// `host:port`, as the member's own member list spells it. All nodes use this name. Until it is
  /// known, this is the spelling on this node's list.
  std::string address;
  member_state state = member_state::suspicious;
  /// Certainly down: its port refuses connections, or it announced that it stops. A member that is
  /// only silent is not dead.
  bool dead = false;
  /// When `dead` last became true. A silent node may have kept its clients until then.
  steady_time died_at = never;
  /// Its clients had enough time to reconnect to other nodes. Instances of those that did not are
  /// removed. This concerns gRPC connections of the current incarnation.
  bool lost = false;

  /// Number of its current run, which rises with each start. 0 until any node received a message
  /// from it.
  std::int64_t incarnation = 0;
  /// Connections of all incarnations up to this one are lost.
  std::int64_t lost_up_to = 0;
  /// When its earlier incarnations ended. Only those whose clients may still be reconnecting to
  /// other nodes.
  std::map<std::int64_t, steady_time> ended_incarnations = {};
  /// When this node last noticed that it had restarted.
  steady_time restarted_at = never;

  /// When any node last received a message from it, as far as this node knows.
  steady_time last_alive = never;
  /// Like `last_alive`, but excluding this node's own pauses. Never sent to other nodes.
  steady_time silence_began = never;
  /// When this node last received a message from it.
  std::optional<steady_time> last_heard = {};
  /// When it last received a message from this node, as it reports.
  std::optional<steady_time> last_heard_us = {};
  /// Since when its port refuses connections.
  std::optional<steady_time> refused_since = {};
  /// Since when a peer reports it as dead. Ignored if any node has received a message from it
  /// since then.
  std::optional<steady_time> reported_dead_since = {};

  /// Whether this node can send messages to it.
  bool link_open = false;
  /// When the last link to it closed.
  std::optional<steady_time> link_closed_at = {};
  /// Why this node can't dial it. Empty if it can, or has not tried yet.
  std::string link_failure = {};
  /// How the last attempt to dial it ended.
  link_end dial_end = link_end::closed;
  /// Its current incarnation announced that it stops.
  bool left = false;
  /// It has loaded the cluster's data.
  bool loaded = false;
  /// Number of its records, as it reports.
  std::uint64_t records = 0;
  /// Newest level of messages and log entries that it understands. The baseline until known.
  wire_level level = baseline_level;
  /// Whether a link to it has opened since this node started. Only then is its level known.
  bool was_reached = false;
  /// Whether it reports that an operator has taken it out of service.
  bool drained = false;
  /// Its wall clock minus this node's steady clock. Empty until it has reported it.
  std::optional<milliseconds> wall_offset = {};
  /// When it was last reported that its replicated writes fail.
  steady_time writes_failed_at = never;
  bool writes_fail = false;
  /// Its release, as in `build_name`. Empty until known.
  std::string release = {};
  /// `host:port` as this node's member list spells it. Empty for a member that joined without being
  /// on the list.
  std::string listed_as = {};

  /// Whether it responds, but does not accept this node.
  bool refuses_us() const {
    return !link_open
           && (dial_end == link_end::unproved || dial_end == link_end::too_old
               || dial_end == link_end::not_a_member);
  }

  /// Whether it responds, but TLS fails. Either node may be at fault, so this is no refusal.
  bool fails_tls() const { return !link_open && dial_end == link_end::tls_failed; }

  /// Whether no node has received anything from it since then. Messages may have been under way.
  bool silent_since(std::optional<steady_time> then) const;

  /// Whether its process seems to have ended. This is known at once, while `state` waits a moment,
  /// because the member may only be restarting.
  bool seems_stopped() const { return !link_open && silent_since(refused_since); }

  bool is_connected() const { return state == member_state::up && link_open; }

  /// Whether other nodes report it as up, although this node has no link to it.
  bool is_only_reached_by_others() const { return state == member_state::up && !link_open; }

  /// Whether the link to it has closed, and nothing has arrived since. The next attempt to connect
  /// shows whether its port is open.
  bool has_closed_link() const { return !link_open && silent_since(link_closed_at); }

  /// Whether clients of an earlier incarnation may still be reconnecting to other nodes.
  bool ended_recently() const { return !ended_incarnations.empty(); }

  /// Whether it has recently received messages from this node.
  bool hears_us(steady_time now) const;

  friend bool operator==(const member&, const member&) = default;
};

/// The status of this node.
struct own_state {
  /// Number of its current run.
  std::int64_t incarnation = 0;
  /// It has loaded the cluster's data since it started, or was the first node.
  bool loaded = false;
  /// The process was paused, or the others refused it. Its gRPC clients have moved to other nodes,
  /// and it has to load the cluster's data again.
  bool rejoining = false;
  /// The node is shutting down. Peers don't learn that its connections close, because the clients
  /// reconnect elsewhere.
  bool leaving = false;
  /// The node started recently. Clients of removed members may still be reconnecting, so their
  /// instances are kept.
  bool awaits_clients = true;
  /// The node started recently, and has not had a link to every running member yet.
  bool awaits_links = true;
  /// It was ready, but the cluster no longer accepts it; see `cluster_view::is_refused`.
  bool shut_out = false;
  /// It reaches fewer than half of the members that may be alive, although others count as lost.
  bool is_lasting_minority = false;
  /// Its replicated writes have been failing for a while.
  bool writes_fail = false;

  friend bool operator==(const own_state&, const own_state&) = default;
};

/// The cluster at one time. Immutable, created by `membership`, read by any thread.
class cluster_view {
public:
  /// The first view of a node.
  cluster_view(std::string self, own_state own, std::vector<member> members,
               std::vector<member> removed = {});
  /// The view that replaces `before`.
  cluster_view(const cluster_view& before, own_state own, std::vector<member> members,
               std::vector<member> removed, steady_time now);

  /// Address of this node, as its member list spells it.
  const std::string& self() const { return self_; }
  const own_state& own() const { return own_; }
  std::int64_t incarnation() const { return own_.incarnation; }
  /// Whether this node may answer clients. False until it has loaded the cluster's data.
  bool serves() const { return own_.loaded && !own_.rejoining && !own_.shut_out; }

  /// Level of the oldest release among the members. Use a new format only once all members
  /// understand it.
  /// @param assumed the level of members that this node has never reached
  wire_level common_level(wire_level assumed) const;

  const std::vector<member>& members() const { return members_; }
  const member* find(std::string_view address) const;
  /// Members that were removed from the member list. They may not join again. Instances of their
  /// clients are kept for a while.
  const std::vector<member>& removed() const { return removed_; }
  bool was_removed(std::string_view address) const;

  /// Rises with each change of the hash ring, which makes other nodes responsible for some clients.
  std::uint64_t ring_number() const { return ring_number_; }
  const responsible_nodes& ring() const { return ring_; }

  /// The node that is responsible for a client that sends heartbeats (Nacos `DistroMapper.mapSrv`).
  /// It decides whether the client is alive.
  std::string_view responsible_for(const client_id& client) const {
    return ring_.of(client.address());
  }
  /// Nacos `DistroMapper.responsible`
  bool is_responsible(const client_id& client) const { return responsible_for(client) == self_; }

  /// The nodes that run health checks: those of the ring that can write the results.
  const responsible_nodes& checkers() const { return checkers_; }

  /// Whether more than half of the members that may be alive are up, including this node. If not,
  /// this node is probably isolated, and clients that are silent here may send their heartbeats to
  /// other nodes.
  bool has_quorum_contact() const { return has_quorum_contact_; }

  /// Whether this node may decide that a silent client is dead.
  bool may_judge_clients() const { return has_quorum_contact_ && !own_.is_lasting_minority; }

  /// The opposite of `has_quorum_contact`, except that lost members still count: they may be
  /// serving instances that this node has removed.
  bool is_cut_off() const { return is_cut_off_; }

  /// When this node was last cut off while it served clients, or `never`.
  steady_time cut_ended() const { return cut_ended_; }

  /// When contact with a silent member was last restored, or `never`. Until then, clients may have
  /// sent their heartbeats to that member.
  steady_time reunited() const { return reunited_; }

  /// The member that a starting node has to wait for, or null. This is a member that has data and
  /// is not down. If there is none and all members that respond refuse this node, it is one of
  /// those. Before the first load, the same applies if TLS fails.
  const member* awaited() const;

  /// A member that only other nodes reach, or null.
  const member* unreached() const;

  /// Such a member, if this node has to reach it before it is ready. Otherwise, the next node that
  /// is restarted may be the only one that reaches both.
  const member* awaited_link() const { return own_.awaits_links ? unreached() : nullptr; }

  /// Whether the cluster no longer accepts this node. That is the case if a member says that this
  /// node was removed, or if more than half of the members refuse it. A single refusal for another
  /// reason is not enough: one node with a wrong secret must not stop another. As long as this node
  /// is in contact with any member, it counts as accepted, unless half of them have removed it.
  bool is_refused() const;

  /// Why this node may not answer clients. Empty if it may.
  std::string problem() const;

  /// Whether the connections of this incarnation are lost.
  bool is_lost(const connection_owner& x) const;

  /// Whether a node is down whose clients may still be reconnecting to other nodes.
  bool some_owner_is_down() const;

  /// Whether this incarnation has ended, or has been silent for long.
  bool is_down(const connection_owner& x) const;

  /// Whether any node has just received a message from this incarnation.
  bool is_up(const connection_owner& x) const;

private:
  std::string self_;
  own_state own_;
  std::vector<member> members_;
  std::vector<member> removed_;
  responsible_nodes ring_;
  responsible_nodes checkers_;
  std::uint64_t ring_number_ = 1;
  bool has_quorum_contact_;
  bool is_cut_off_;
  steady_time cut_ended_ = never;
  steady_time reunited_ = never;
};

using cluster_view_ptr = std::shared_ptr<const cluster_view>;

} // namespace nacre
