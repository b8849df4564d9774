#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "actors/base/ticket.hpp"
#include "actors/runtime/local_message.hpp"
#include "actors/tables/history.hpp"
#include "actors/tables/publication.hpp"
#include "actors/tables/trace_ring.hpp"
#include "protocol/access/read_rights.hpp"
#include "protocol/model/instance.hpp"

/// Messages to the actors of `naming/`: services, client shards, the service registry.
namespace nacre {

/// Why something changes, and who requested it.
struct change_cause {
  change_reason why = change_reason::request;
  /// Address of the caller; empty if it is the client itself.
  shared_text by = {};
  change_id id = {};
  /// `by` is the node that has sent the change.
  bool is_from_peer = false;
  first_step first = {};
};

// --- to a service ---

/// A client publishes instances. `answer` is completed once queries return them.
struct client_register_service {
  static constexpr const char* event = "ClientRegisterServiceEvent";
  publication_ptr what;
  change_cause cause;
  ticket_ptr answer = nullptr;
  /// The client waits for this answer. Everything else was acknowledged before, and is never
  /// refused.
  bool is_request = false;
};

/// A client no longer publishes what belongs to this lease.
struct client_deregister_service {
  static constexpr const char* event = "ClientDeregisterServiceEvent";
  lease_ptr lease;
  change_cause cause;
  ticket_ptr answer;
};

/// A client subscribes, or changes its selection of clusters.
struct client_subscribe_service {
  static constexpr const char* event = "ClientSubscribeServiceEvent";
  subscriber_ptr who;
  ticket_ptr answer = nullptr;
};

/// A client unsubscribes.
struct client_unsubscribe_service {
  static constexpr const char* event = "ClientUnsubscribeServiceEvent";
  lease_ptr lease;
  change_cause cause;
  ticket_ptr answer = nullptr;
};

/// The stored settings of the service changed.
struct service_metadata_changed {
  static constexpr const char* event = "ServiceMetadataEvent";
  ticket_ptr answer;
  change_id commit = {};
};

/// The overrides of the service's instances changed.
struct instance_metadata_changed {
  static constexpr const char* event = "InstanceMetadataEvent";
  ticket_ptr answer;
  change_id commit = {};
};

/// The common time has jumped forward. Subscribers that came from another node may have ignored the
/// last list, so they get it again with a later `lastRefTime`.
struct time_jumped {};

/// INTERNAL: a response to a subscription has waited long enough for the first publisher.
struct release_first_lists {};

/// INTERNAL: the push that follows each subscription is due.
struct first_push_due {
  lease_ptr lease;
  /// The subscriber would drop a list with the `lastRefTime` of its last one.
  bool needs_new_time = false;
};

/// INTERNAL: the subscribers of a long list have waited long enough to share its rendering.
struct rendering_due {};

/// INTERNAL: a restarted service asks the shards again that have not answered.
struct rows_overdue {};

/// The service was removed, with its settings. Instances that were registered since then stay, and
/// create it again.
struct delete_service {
  ticket_ptr answer;
  change_id commit = {};
};

/// The actor of a connection has failed, so messages from or to it may be lost. The service
/// compares its data with the connection, or removes it if the connection is closed.
struct verify_connection {
  std::string connection_id;
};

/// A client has left its connection to this node for another one. The service sends
/// `registered_elsewhere` if the new registration has arrived first.
struct client_moved {
  /// The publication of the old connection.
  publication_ptr what;
};

/// A client has deregistered instances that its connection has not published. It may have done so
/// over an earlier one.
struct client_left {
  publication_ptr what;
  ticket_ptr answer;
};

// --- to the service registry ---

/// A service was spawned and needs a supervisor.
struct supervise_service {
  service_ref service;
};

/// INTERNAL: restart a failed service.
struct respawn_service {
  service_ref service;
};

// --- to a client shard ---

/// A client registers or updates an ephemeral instance.
struct register_instance {
  service_ref service;
  client_id client;
  instance what;
  change_cause cause;
  ticket_ptr answer;
};

/// Removes an ephemeral instance, on request of its client or an operator.
struct deregister_instance {
  service_ref service;
  client_id client;
  change_cause cause;
  ticket_ptr answer;
};

/// A persistent instance was registered or changed. All nodes have agreed on that, so a shard does
/// not check it.
struct apply_instance {
  service_ref service;
  client_id client;
  instance what;
  change_cause cause;
  ticket_ptr answer;
};

/// A persistent instance was removed. All nodes have agreed on that.
struct apply_removal {
  service_ref service;
  client_id client;
  change_cause cause;
  ticket_ptr answer;
};

/// A heartbeat arrived for an unhealthy instance, which makes it healthy.
struct revive_instance {
  service_ref service;
  client_id client;
  ticket_ptr answer;
};

/// A client that is not subscribed yet queries a service and asks for pushes.
struct subscribe_client {
  service_ref service;
  client_id client;
  std::string clusters;
  std::string app;
  std::string agent;
  /// The digest of the list in the response. See `list_id`.
  std::uint32_t digest = 0;
};

/// A service rejected this publication, so it must not stay in the table of the sender, which is a
/// client shard or a connection client.
struct publish_refused {
  publication_ptr what;
};

/// The node of a connection is down, and one of its instances is now registered elsewhere. The old
/// registration, which belongs to this lease, is removed.
struct connection_superseded {
  lease_ptr lease;
};

/// A client of this node has deregistered the instances that belong to this lease of another node's
/// connection. They are removed if that is the client's earlier connection.
struct connection_left {
  lease_ptr lease;
  /// For repetitions: the version of the record, and since when its node is asked.
  std::int64_t version = 0;
  steady_time asked = never;
};

// --- to the `override_keeper` ---

/// Completes `answer` with a JSON list of overrides.
struct describe_overrides {
  /// Null for all services.
  service_ref service;
  /// Empty for all namespaces.
  std::string namespace_id;
  /// The requested page, in the order of services and instances.
  std::size_t offset = 0;
  std::size_t limit = 1'000;
  /// Other services are left out.
  read_rights rights;
  ticket_ptr answer;
};

/// Replicated data with deadlines has changed: overrides, or drafts of configurations.
struct schedule_changed {};

// --- recovery ---
//
// A restarted client shard gets its rows from the services, a restarted service from the shards:
//
//   client_shard  ── shard_asks_rows ──────► service_registry ── shard_asks_rows ──► each service
//                 ◄─ shard_recovery_started ─┘ (how many)                               │
//                 ◄────────────────────────── service_gives_rows ───────────────────────┘
//
//   service       ── service_asks_rows ────► each client_shard
//                 ◄─ shard_gives_rows ───────┘

/// A restarted shard asks for what its clients have published and subscribed.
struct shard_asks_rows {
  std::size_t shard = 0;
  /// Answers to earlier attempts are ignored.
  std::uint64_t attempt = 0;
};

/// Number of `service_gives_rows` messages that will follow.
struct shard_recovery_started {
  std::uint64_t attempt = 0;
  std::size_t services = 0;
};

/// The publications and subscriptions of the shard's clients at one service.
struct service_gives_rows {
  std::uint64_t attempt = 0;
  std::vector<publication_ptr> publications;
  std::vector<subscriber_ptr> subscribers;
};

/// A restarted service asks what the clients of the shard publish and subscribe there.
struct service_asks_rows {
  service_ref service;
};

/// The publications and subscriptions of one shard's clients at the service.
struct shard_gives_rows {
  std::size_t shard = 0;
  std::vector<publication_ptr> publications;
  std::vector<subscriber_ptr> subscribers;
};

} // namespace nacre
