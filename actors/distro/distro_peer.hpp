#pragma once

#include <map>
#include <memory>

#include "actors/cluster/cluster_context.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"
#include "actors/surveys/peer_survey.hpp"
#include "protocol/log_limiter.hpp"

namespace nacre {

/// State of a `distro_peer`. Keeps the link to one other member, receives its messages, and
/// supervises the three actors that synchronise data with it. It prefers the link that it dialled.
/// If it can't dial the peer, it uses the link that the peer dialled.
struct distro_peer_state : supervising_state<std::size_t> {
  static constexpr const char* name = "distro-peer";

  explicit distro_peer_state(distro_peer_actor::pointer me) : supervising_state(me), self(me) {}

  void start(node_context_ptr context, cluster_peer_ptr peer);

  void on(const link_opened& msg);
  void on(const accepted_link_changed& msg);
  void on(const link_closed& msg);
  void on(const peer_frame& msg);
  void on(const ask_peer& msg);
  void on(const timer_fired& msg);
  void on(const dial_again& msg);
  void on(const respawn_child& msg);

  std::string key() const { return peer->address; }
  std::string summary() const;
  void details(json_writer& out) const;
  /// How a child is identified in logs: by the address of the peer, for all three of them.
  std::string shown(std::size_t) const { return peer->address; }

private:
  enum child_kind : std::size_t { sync, verify, load, children_count };

  /// A question that the peer has not answered yet.
  struct question {
    steady_time asked{};
    std::shared_ptr<peer_survey> survey;
  };

  void spawn_child(std::size_t kind);
  void end_children();
  void on_down(const caf::down_msg& msg);
  void dial();
  void dial_early();
  /// Switches to the best open link, and notifies `membership` and the children if it changed.
  void choose_link();
  void log_disconnected() const;
  void log_failure();
  void notify_children(bool open);
  template <class Message>
  void notify_membership(Message msg);
  void send_heartbeat();
  void schedule_tick();
  bool send(cluster_message message) { return context->cluster->send(*peer, std::move(message)); }
  /// The latest incarnation of the peer that this node knows of.
  std::int64_t known_incarnation() const;
  /// Whether this incarnation of the peer announced that it stops.
  bool has_left(std::int64_t incarnation) const;
  void note_heard(std::optional<heartbeat_content> heartbeat);
  /// How long the current frame has waited at least, if this node was paused.
  milliseconds waited_in_pause(steady_time now) const;

  // Messages from the peer.
  void on_peer(heartbeat& msg);
  void on_peer(farewell& msg);
  void on_peer(record_batch& msg);
  void on_peer(batch_ack& msg);
  void on_peer(client_verify_failed& msg);
  void on_peer(renewals& msg);
  void on_peer(verify_request& msg);
  void on_peer(verify_listing& msg);
  void on_peer(snapshot_request& msg);
  void on_peer(snapshot_chunk& msg);
  void on_peer(service_query& msg);
  void on_peer(service_answer& msg);
  void on_peer(subscriber_query& msg);
  void on_peer(subscriber_answer& msg);
  void on_peer(store_message& msg);
  void on_peer(probe_query& msg);
  void on_peer(probe_findings& msg);
  void on_peer(removed_members& msg);
  void on_peer(const cluster_level& msg);
  void on_peer(node_report& msg);
  void on_peer(node_condition& msg);
  void on_peer(history_query& msg);
  void on_peer(history_answer& msg);
  void on_peer(read_query& msg);
  void on_peer(read_answer& msg);
  void on_peer(const difference_query& msg);
  void on_peer(difference_answer& msg);
  void on_peer(client_load& msg);
  void on_peer(rebalance_request& msg);
  void on_peer(const drain_state& msg);
  /// Passes the peer's answer to the survey that asked.
  void take_answer(std::uint64_t id, cluster_message answer);

  distro_peer_actor::pointer self;
  node_context_ptr context;
  cluster_peer_ptr peer;
  /// The link that this node dialled. May not be open yet.
  std::shared_ptr<peer_link> dialled;
  /// That link or `cluster_peer::accepted`: frames are sent over it. Null if none is open.
  std::shared_ptr<peer_link> in_use;
  std::uint64_t dials = 0;
  milliseconds dial_delay{0};
  /// The dialled link has closed, and a `dial_again` is scheduled.
  bool waits_to_dial = false;
  /// How the last attempt to dial the peer ended, and why.
  link_end dial_end = link_end::closed;
  std::string dial_failure;
  /// Limits how often the reasons are logged.
  log_limiter failures{8};
  steady_time heartbeat_due{};
  alarm timer;
  /// The latest incarnation from which a frame arrived.
  std::int64_t incarnation = 0;
  /// The last incarnation that announced that it stops.
  std::int64_t left_incarnation = 0;
  std::optional<steady_time> last_heard;
  /// The common time in the peer's last heartbeat.
  std::int64_t last_clock = hybrid_clock::unset;
  /// When `membership` was last notified that the peer sent something.
  steady_time heard_reported = never;
  std::uint64_t last_question = 0;
  std::map<std::uint64_t, question> questions;
};

distro_peer_actor::behavior_type
distro_peer(distro_peer_actor::stateful_pointer<distro_peer_state> self, node_context_ptr context,
            cluster_peer_ptr peer, start_info_ptr origin);

} // namespace nacre
