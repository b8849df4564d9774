#pragma once

#include <array>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "actors/naming/service_table.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `service`: an index of the publications and subscribers of one service. Publishes its
/// view and records its history.
struct service_state : actor_state, numerous_tag {
  static constexpr const char* name = "service";

  explicit service_state(service_actor::pointer me) : self(me) {}

  void start(node_context_ptr context, service_ref service);

  void on(const client_register_service& msg);
  void on(const client_deregister_service& msg);
  void on(const client_subscribe_service& msg);
  void on(const client_unsubscribe_service& msg);
  void on(const service_metadata_changed& msg);
  void on(const instance_metadata_changed& msg);
  void on(const delete_service& msg);
  void on(const foreign_lists_changed& msg);
  void on(const time_jumped& msg);
  void on(const release_first_lists& msg);
  void on(const first_push_due& msg);
  void on(const rendering_due& msg);
  void on(const shard_asks_rows& msg);
  void on(const verify_connection& msg);
  void on(const client_moved& msg);
  void on(const client_left& msg);
  void on(const shard_gives_rows& msg);
  void on(const rows_overdue& msg);
  void on(const caf::tick_atom& msg);

  std::string key() const { return table->key()->full_name(); }
  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// A restarted service first collects the data of all shards. Until then, queries get the last
  /// view of the failed actor.
  struct rebuilding {
    std::vector<bool> heard;
    std::vector<ticket_ptr> waiting;
    service_view_ptr last_view;
  };

  /// The subscribers of a long list that wait for its next rendering. Each change discards the
  /// rendered list, so otherwise each of them would need its own.
  struct shared_rendering {
    std::vector<ticket_ptr> answers;
    std::vector<first_push_due> pushes;
    /// That of the last rendering.
    std::uint64_t revision = 0;
    /// When another revision may be rendered.
    steady_time not_before{};
  };

  /// Adds a publication that was acknowledged before. It is hidden if the service can't list it.
  publish_result keep(const publication_ptr& x);
  void refuse_request(const client_register_service& msg);
  void become_persistent();
  /// @returns whether queries can see a difference
  bool show_hidden();
  /// Notifies the owner of a publication that this service rejects it.
  void refuse(const publication_ptr& x);
  /// Null unless `x` belongs to a connection to this node whose client has moved.
  connection_ptr moved_connection(const publication& x) const;
  void notify_moved(const publication& x);
  /// A client has registered or deregistered `x`. Removes earlier registrations of the same
  /// instances at nodes that are down.
  void end_superseded(const publication& x);
  /// A client of this node has deregistered `x`. Ends what it has registered over earlier
  /// connections.
  /// @param is_whole `x` is all that the client has published, so a larger batch is another
  /// client's
  void end_left_behind(const publication& x, bool is_whole);
  void publish_view();
  /// Publishes the change if it is visible, notifies subscribers, and completes `answer`.
  void finish_change(bool visible, const ticket_ptr& answer);
  /// The same for a change of publications. @param revision before it
  void finish_change_of(std::uint64_t revision, const ticket_ptr& answer);
  /// Whether the clients of a failed node are returning.
  bool clients_move() const;
  /// Completes `answer`. While the service is being rebuilt, waits until queries return the change.
  void complete_when_rebuilt(const ticket_ptr& answer);
  /// The same for an answer that renders the list.
  void answer_with_list(const ticket_ptr& answer);
  /// @param names_view all get the current view, instead of the newest one when they are served
  void push_first(std::span<const first_push_due> due, bool names_view);
  /// Creates `sharing` if the list is long. @returns whether it exists
  bool shares_renderings();
  /// Call this after adding an answer or a push to `sharing`.
  void render_when_due();
  /// Whether the node warms up, and withholds the published view from known SDKs.
  bool awaits_providers() const;
  /// Whether the answer to this subscriber waits for a publisher, see `warm_up_caller`.
  bool waits_for_first_list(const subscriber& who) const;
  /// After a restart: takes over the data of connections from the last view.
  /// `reconcile_connections` corrects it.
  void take_connection_rows(const service_view& last);
  void reconcile_connections();
  void drop_connection(const client_id& client);
  void send_check(const connection& x);
  void remember(change_kind what, const change_cause& cause, const lease_ptr& who,
                std::string about = {});
  /// Its share of the node's counters: instances, unhealthy ones, publications, those of
  /// connections, subscribers, connections among them, and hidden publications.
  using share = std::array<std::uint32_t, 7>;
  static share share_of(const service_view& view);
  /// Updates the counters after a change.
  void count(const service_view& view);
  /// Adds the differences between two publications of a client to the history and the trace. Null
  /// means that the client publishes nothing.
  void remember_change(const publication* before, const publication* now,
                       const change_cause& cause);
  /// A step for the change that has just been applied to the table.
  template <class Event>
  trace_step applied_step(change_id id) const;
  template <class Event>
  void trace_commit(change_id id) const;
  void ask_silent_shards();
  void finish_rebuilding();
  /// Starts the time after which a service without publishers stops.
  void note_use();
  /// Removes the service from the directory and stops, unless new messages have arrived.
  void retire();
  /// Applies the stored settings and overrides.
  /// @returns whether queries can see a difference
  bool load_stored();
  /// The same for the lists of other sites.
  bool load_foreign();
  /// Records which sites callers start or stop to get instances of.
  void note_used_sites();

  service_actor::pointer self;
  node_context_ptr context;
  std::optional<service_table> table;
  std::unique_ptr<rebuilding> rebuild;
  std::unique_ptr<shared_rendering> sharing;
  share counted{};
  /// `foreign` of the published view.
  source_choice_ptr shown_foreign;
  /// Answers to subscribers that wait for a usable instance while the node warms up, and until
  /// when.
  std::vector<std::pair<steady_time, ticket_ptr>> first_lists;
  /// `is_present` of the published view.
  bool present = false;
  /// When the service was last used. Only relevant without publishers.
  steady_time empty_since{};
  /// The tick that decides whether to stop has been scheduled.
  bool end_watched = false;
};

/// A restarted actor continues from the last view, and rebuilds its state from the clients.
service_actor::behavior_type service(service_actor::stateful_pointer<service_state> self,
                                     node_context_ptr context, service_ref key,
                                     start_info_ptr origin);

/// Spawns the actor of a new service.
service_actor spawn_service(caf::actor_system& system, const node_context_ptr& context,
                            const service_ref& key);

/// Sends `message` to the actor of a service, which is spawned if there is none.
/// @param is_limited false for what was acknowledged before, here or on another node
/// @returns false if the limit of services is reached
template <class Message>
bool send_to_service(caf::local_actor* sender, const node_context_ptr& context,
                     const service_ref& key, Message message, bool is_limited = true) {
  auto& all = context->naming.directory;
  auto spawn = [&] {
    bool is_full = is_limited && all.size() >= context->options.limits.services_max;
    return is_full ? service_actor() : spawn_service(sender->system(), context, key);
  };
  return all.with_actor(key, spawn,
                        [&](const service_actor& x) { caf::anon_send(x, std::move(message)); });
}

} // namespace nacre
