#pragma once

#include "actors/cluster/cluster_context.hpp"
#include "actors/distro/bucket_choice.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of a `distro_verify`. Compares its records with those of one peer at regular intervals.
/// The nodes exchange digests of all buckets, then lists of the records in buckets that differ, and
/// finally the records that differ (Nacos `DistroVerifyTimedTask` sends a message for each client
/// instead).
struct distro_verify_state : actor_state {
  static constexpr const char* name = "distro-verify";

  explicit distro_verify_state(distro_verify_actor::pointer me) : self(me) {}

  void start(node_context_ptr context, cluster_peer_ptr peer);

  /// Compares the peer's digests with ours, and sends lists of the records in buckets that differ.
  void on(const verify_request& msg);
  void on(const verify_listing& msg);
  void on(const start_comparison&) { send_digests(); }
  void on(const link_state& msg);
  void on(const caf::tick_atom& msg);
  void on(const timer_fired& msg);

  std::string key() const { return peer->address; }
  std::string summary() const;
  void details(json_writer& out) const;

private:
  void send_digests();
  void send_listing();
  void note_result(const bucket_choice::result& x);

  distro_verify_actor::pointer self;
  node_context_ptr context;
  cluster_peer_ptr peer;
  bucket_choice choice;
  std::deque<std::uint32_t> to_list;
  /// The next listing waits until this one has arrived.
  steady_time long_listing_sent = never;
  /// Comparisons that were left out in a row.
  int left_out = 0;
  alarm timer;
};

distro_verify_actor::behavior_type
distro_verify(distro_verify_actor::stateful_pointer<distro_verify_state> self,
              node_context_ptr context, cluster_peer_ptr peer, start_info_ptr origin);

} // namespace nacre
