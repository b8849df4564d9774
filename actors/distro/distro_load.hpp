#pragma once

#include <deque>
#include <set>

#include "actors/cluster/cluster_context.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of a `distro_load`. Loads all records of a peer when this node starts, and sends the peer
/// this node's records when it asks for them. Nacos' `DistroLoadDataTask` transfers them in one
/// message; here they come in chunks, so that an interrupted load can continue, even with another
/// peer.
struct distro_load_state : actor_state {
  static constexpr const char* name = "distro-load";

  explicit distro_load_state(distro_load_actor::pointer me) : self(me) {}

  void start(node_context_ptr context, cluster_peer_ptr peer);

  void on(const begin_load& msg);
  void on(snapshot_chunk& msg);
  void on(const chunk_taken& msg);
  void on(const timer_fired& msg);
  void on(const snapshot_request& msg);
  void on(const link_state& msg);

  std::string key() const { return peer->address; }
  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// Requests the chunk at `position`.
  void ask();
  void end(bool complete);
  /// Sends parts of the requested chunk until the link is full. The timer sends the rest.
  void send_parts();
  void arm();

  distro_load_actor::pointer self;
  node_context_ptr context;
  cluster_peer_ptr peer;
  bool loading = false;
  /// Numbers of the parts of the current chunk that have arrived.
  std::set<std::uint32_t> parts;
  /// First bucket of the current chunk.
  std::uint32_t position = 0;
  /// When the chunk was requested, or its last part arrived.
  steady_time waits_since{};
  std::uint64_t records = 0;
  steady_time began{};
  /// Parts of the chunk requested by the peer that are not sent yet.
  std::deque<snapshot_chunk> wanted_parts;
  /// When the last part was sent, or the peer requested the chunk.
  steady_time part_sent{};
  alarm timer;
};

distro_load_actor::behavior_type
distro_load(distro_load_actor::stateful_pointer<distro_load_state> self, node_context_ptr context,
            cluster_peer_ptr peer, start_info_ptr origin);

} // namespace nacre
