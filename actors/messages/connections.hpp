#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "actors/base/ticket.hpp"
#include "actors/runtime/clocks.hpp"
#include "actors/runtime/local_message.hpp"
#include "actors/tables/history.hpp"
#include "actors/tables/publication.hpp"
#include "actors/tables/service_view.hpp"
#include "protocol/configs/config_entry.hpp"
#include "protocol/model/watch_pattern.hpp"

/// Messages to the actors of `connections/`: connection clients, their registry, the fuzzy watch.
namespace nacre {

// --- to a connection client: requests of the client ---

/// The client publishes instances of one service. They replace what it published there before.
struct publish_instances {
  service_ref service;
  instance_list instances;
  ticket_ptr answer;
  /// For the history. Empty if clients need no login.
  shared_text by = {};
};

/// The client removes everything it published for the service.
struct withdraw_instances {
  service_ref service;
  ticket_ptr answer;
  /// As in `publish_instances`.
  shared_text by = {};
  /// The instances that the request names, which an earlier connection may have published.
  instance_list named = {};
};

/// The client subscribes to a selection of clusters of the service.
struct subscribe_service {
  service_ref service;
  std::string clusters;
  std::string app;
  ticket_ptr answer;
};

/// The client cancels that subscription.
struct unsubscribe_service {
  service_ref service;
  std::string clusters;
  ticket_ptr answer;
};

/// The client wants to know which services or configurations match a pattern, and when they come
/// and go.
struct start_watch {
  std::string pattern;
  /// Whether the client has just started to watch. It is then notified once it has the whole list.
  bool initializing = false;
  /// The keys that it already knows, see `watch_pattern::text_of`.
  std::vector<std::string> received_keys;
  ticket_ptr answer;
  watch_kind kind = watch_kind::services;
};

/// The client no longer watches the pattern.
struct cancel_watch {
  watch_id watch;
  ticket_ptr answer;
};

/// An operator makes the client reconnect, to `server_ip`:`server_port` if they are set.
struct reset_connection {
  std::string server_ip;
  std::string server_port;
};

/// What a client publishes and subscribes to.
struct services_of_client {
  std::vector<service_ref> published;
  std::vector<service_ref> subscribed;
};

/// An operator asks for the services of the client.
struct list_services_of_client {
  /// Filled in before `done` is released.
  std::shared_ptr<services_of_client> into;
  ticket_ptr done;
};

/// An operator asks what the client has of a configuration. Completes `answer` with the body of the
/// client's response.
struct ask_for_metrics {
  /// `dataId+group+tenant`
  std::string group_key;
  ticket_ptr answer;
};

// --- to a connection client: its link ---

/// The client responded to a request of this node.
struct request_answered {
  std::uint64_t request_id = 0;
  bool ok = false;
  /// Only of a response with metrics.
  std::string body = {};
};

/// The link accepts messages again, after it had rejected one.
struct link_drained {};

/// The link has closed, and the client is removed.
struct client_disconnected {
  static constexpr const char* event = "ClientDisconnectEvent";
  change_reason why = change_reason::connection_closed;
};

// --- to a connection client: other actors ---

/// The `push_engine` has a new view of a subscribed service.
struct view_push {
  static constexpr const char* event = "PushExecuteTask";
  service_view_ptr view;
  /// When the pushed change happened.
  steady_time changed_at{};
};

/// Asks whether the connection still publishes and subscribes this at the service (null: nothing).
/// The connection corrects what is wrong.
struct confirm_connection {
  service_ref service;
  lease_ptr published;
  lease_ptr subscribed;
  change_reason why = change_reason::restart;
};

/// The client was asked to move to another node and has closed this connection. Now it has
/// registered the same instances over another one.
struct registered_elsewhere {
  /// The publication of this connection.
  lease_ptr lease;
  /// The client has already removed them there again.
  bool removed = false;
};

/// A service got its first publisher, or lost its last one. Goes from the service to the
/// `fuzzy_watch`, and from there to watching connections.
struct presence_changed {
  service_ref service;
  bool present = false;
};

/// The same for the formal version of a configuration. It comes from the `state_publisher`.
struct config_presence_changed {
  config_key key;
  bool present = false;
};

/// The `fuzzy_watch` was restarted and may have lost notifications.
struct fuzzy_watch_restarted {};

// --- to the connection registry and the fuzzy watch ---

/// A connection client was spawned and needs a supervisor.
struct supervise_connection {
  std::string connection_id;
};

/// INTERNAL: restart a failed connection client.
struct respawn_connection {
  std::string connection_id;
};

/// A connection started to watch patterns, or no longer watches any.
struct watcher_changed {
  std::string connection_id;
  bool watches = false;
};

// --- to the connection balancer ---

/// Moves clients from this node to those with fewer clients. Does nothing if this node has at most
/// `tolerance_percent` more clients than the average.
struct rebalance_clients {
  std::uint32_t tolerance_percent = 0;
};

} // namespace nacre
