#pragma once

#include "actors/interfaces.hpp"

/// The actors that make several nodes one registry. They exist only in a node of a cluster.
namespace nacre {

// One message per line:
// clang-format off

/// One per node: knows the members and their status, and so which node is responsible for which
/// client. The only writer of the `cluster_view`. Supervises the `distro_peer` actors and decides
/// when the node has loaded the cluster's data.
using membership_actor = caf::typed_actor<
  caf::reacts_to<members_listed>,
  caf::reacts_to<peer_heard>,
  caf::reacts_to<peer_left>,
  caf::reacts_to<drain_reported>,
  caf::reacts_to<condition_reported>,
  caf::reacts_to<link_changed>,
  caf::reacts_to<peer_introduced>,
  caf::reacts_to<removals_reported>,
  caf::reacts_to<outbid_incarnation>,
  caf::reacts_to<load_ended>,
  caf::replies_to<leave_cluster>::with<left_cluster>,
  // INTERNAL
  caf::reacts_to<respawn_peer>,
  // INTERNAL: update the status of members that have been silent.
  caf::reacts_to<caf::tick_atom>>::extend_with<status_actor>;

/// One per other member: keeps the link to it, receives what it sends, and supervises the three
/// actors below.
using distro_peer_actor = caf::typed_actor<
  caf::reacts_to<link_opened>,
  caf::reacts_to<accepted_link_changed>,
  caf::reacts_to<link_closed>,
  caf::reacts_to<peer_frame>,
  caf::reacts_to<ask_peer>,
  // INTERNAL
  caf::reacts_to<dial_again>,
  caf::reacts_to<respawn_child>,
  // INTERNAL: send a heartbeat.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per other member: sends it what changes here.
using distro_sync_actor = caf::typed_actor<
  caf::reacts_to<client_changed>,
  caf::reacts_to<client_verify_failed>,
  caf::reacts_to<batch_ack>,
  caf::reacts_to<link_state>,
  // INTERNAL: tasks are due, or an acknowledgement is late.
  caf::reacts_to<distro_delay_task>>::extend_with<status_actor>;

/// One per other member: finds differences between the two nodes by digests, and has them repaired.
using distro_verify_actor = caf::typed_actor<
  caf::reacts_to<verify_request>,
  caf::reacts_to<verify_listing>,
  caf::reacts_to<start_comparison>,
  caf::reacts_to<link_state>,
  // INTERNAL: send the next listing.
  caf::reacts_to<timer_fired>,
  // INTERNAL: start the next comparison.
  caf::reacts_to<caf::tick_atom>>::extend_with<status_actor>;

/// One per other member: loads its snapshot, and sends it this node's.
using distro_load_actor = caf::typed_actor<
  caf::reacts_to<begin_load>,
  caf::reacts_to<snapshot_request>,
  caf::reacts_to<snapshot_chunk>,
  caf::reacts_to<chunk_taken>,
  caf::reacts_to<link_state>,
  // INTERNAL: the next chunk is late.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

/// One per node: forwards the heartbeats of clients to other nodes.
using beat_relay_actor = caf::typed_actor<
  caf::reacts_to<beats_waiting>,
  caf::reacts_to<cluster_changed>,
  // INTERNAL: forward the heartbeats that have gathered, or start a round.
  caf::reacts_to<timer_fired>>::extend_with<status_actor>;

// clang-format on

} // namespace nacre
