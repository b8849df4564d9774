#pragma once

#include <map>
#include <optional>

#include "actors/cluster/replication.hpp"
#include "actors/connections/push_channels.hpp"
#include "actors/connections/watch_notices.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `connection_client`: what one gRPC connection publishes and subscribes to, whether its
/// client is alive, and the messages that it has not acknowledged yet (Nacos
/// `ConnectionBasedClient`, `PushExecuteTask`, `RuntimeConnectionEjector`).
struct connection_client_state : actor_state, numerous_tag {
  static constexpr const char* name = "connection-client";

  explicit connection_client_state(connection_client_actor::pointer me) : self(me) {}

  void start(node_context_ptr context, connection_ptr connection);

  void on(publish_instances& msg);
  void on(withdraw_instances& msg);
  void on(const subscribe_service& msg);
  void on(const unsubscribe_service& msg);
  void on(const publish_refused& msg);
  void on(const confirm_connection& msg);
  void on(const view_push& msg);
  void on(const request_answered& msg);
  void on(const link_drained& msg);
  void on(const client_disconnected& msg);
  void on(const reset_connection& msg);
  void on(const list_services_of_client& msg);
  void on(const registered_elsewhere& msg);
  void on(const start_watch& msg);
  void on(const cancel_watch& msg);
  void on(const presence_changed& msg);
  void on(const config_presence_changed& msg);
  void on(const fuzzy_watch_restarted& msg);
  void on(const ask_for_metrics& msg);
  void on(const timer_fired& msg);
  void on(const announce_changes& msg);

  std::string key() const { return connection->info.id; }
  std::string summary() const;
  void details(json_writer& out) const;

private:
  lease_ptr new_lease(const service_ref& service);
  bool send_publish(const publication_ptr& x, change_cause cause, ticket_ptr answer);
  /// Ends a publication at its service and at the other nodes.
  void send_withdrawal(const lease_ptr& lease, change_cause cause, ticket_ptr answer = nullptr);
  /// Null if there is none.
  const subscriber* subscription_of(const service_ref& service) const;
  /// After a restart: sends everything again, because messages of the failed actor may be lost.
  void send_all_rows();
  /// Has all services compare their data with that of the connection, because messages from and to
  /// a failed actor may be lost.
  void verify_with_services();
  /// Whether the client may still read a service or configuration, or all that match a pattern.
  bool may_read(const service_key_view& x, protection needed = needs_naming) const;
  void push_view(const service_view& view, const std::string& clusters, steady_time changed_at);
  void push_due(steady_time now);
  void send_notices(steady_time now);
  /// The keys that a pattern matches. If there are more than it may match, returns one more than
  /// that.
  std::set<std::string> present_keys(const watch_pattern& x) const;
  /// Adds a key to those reported for a pattern.
  /// @returns whether the client must be notified. False if it knows the key, or at the limit
  bool send_more(connection_rows::watch& watch, const std::string& key);
  /// Reports keys that were left out at the limit, if there is room again.
  void make_up(connection_rows::watch& watch, steady_time now);
  /// Reports the differences between `matched` and what the client already knows.
  void sync_watch(const start_watch& msg, const std::set<std::string>& matched);
  /// Reports a service or configuration to the watches that match it.
  void report_presence(watch_kind kind, const service_key_view& key, bool present);
  /// @returns whether `msg` answers a request for metrics
  bool take_metrics(const request_answered& msg);
  /// Ends the requests for metrics that are due at `until`, without an answer.
  void give_up_metrics(steady_time until);
  void notify_fuzzy_watch();
  /// Closes the connection. The client gets `text` as the reason.
  void close(change_reason why, std::string_view text);
  /// Checks a silent client, and closes its connection if it doesn't respond.
  /// @returns false if the connection was closed
  bool check_liveness(steady_time now);
  /// Whether the client's connection has closed because it moves to another node: it was asked to,
  /// or this node was paused.
  bool has_moved(change_reason why) const;
  void outlast_move();
  /// Keeps the instances of a closed connection until the client has registered them again.
  /// @param late_until how long its late requests are answered
  void outlast_client(steady_time at_most, steady_time late_until);
  /// The address of one of its instances, unless the connection comes from there.
  std::string address_behind_proxy() const;
  /// @returns false unless a proxy may have closed the connection
  bool outlast_proxy(change_reason why);
  /// Ends the `doubt` if there is evidence. Otherwise, only lets the last instances of services
  /// stay.
  void weigh_close(steady_time now);
  void end_subscriptions();
  void keep_moved(const publication& x, steady_time now);
  void arm_for_moved();
  /// Removes instances that need not be kept any longer. Stops the actor after the last one.
  void remove_moved(steady_time now);
  void arm(steady_time due);
  std::uint64_t next_request_id() { return ++context->push.last_request_id; }

  connection_client_actor::pointer self;
  node_context_ptr context;
  connection_ptr connection;
  std::optional<replicator> records;
  std::optional<push_channels> pushes;
  std::optional<watch_notices> notices;
  struct metrics_question {
    steady_time due;
    ticket_ptr answer;
  };
  /// Requests for metrics that wait for the client, by their ids.
  std::map<std::uint64_t, metrics_question> metrics_asked;
  /// When a silent client was sent a liveness check. Nothing if none is pending.
  std::optional<steady_time> detection_sent;
  /// When to close the connection of a client that was asked to reconnect. Nothing if it wasn't.
  std::optional<steady_time> reset_until;
  /// For a client that has moved: how long its late requests are answered, and how long its
  /// instances of each service stay.
  std::optional<steady_time> moved_until;
  connection_rows::by_service<steady_time> kept_until;
  steady_time kept_at_most = never;
  struct doubted_close {
    std::shared_ptr<const recent_closes::entry> closed;
    std::vector<publication_ptr> withdrawn = {};
    /// Services where it was restored. It stays there, or two nodes could both withdraw again.
    service_set returned = {};
  };
  /// Null unless it is unknown whether the client or only its proxy has closed the connection.
  std::unique_ptr<doubted_close> doubt;
  alarm timer;
};

/// A restarted actor continues with the rows of the failed one.
connection_client_actor::behavior_type
connection_client(connection_client_actor::stateful_pointer<connection_client_state> self,
                  node_context_ptr context, connection_ptr connection, start_info_ptr origin);

/// Adds a connection unless a limit is reached, and spawns its actor.
connection_table::admission open_connection(caf::actor_system& system,
                                            const node_context_ptr& context,
                                            const connection_ptr& connection);

/// Call this when a connection has closed. Its actor then removes what the client published and
/// subscribed to. Further calls have no effect.
void end_connection(const connection_ptr& connection, change_reason why);

} // namespace nacre
