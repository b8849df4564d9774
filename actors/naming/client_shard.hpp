#pragma once

#include <memory>
#include <vector>

#include "actors/base/local_fault_detector.hpp"
#include "actors/cluster/replication.hpp"
#include "actors/naming/client_table.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/alarm.hpp"

namespace nacre {

/// State of a `client_shard`: the ip:port clients whose id hashes to it, and clients that are
/// connected to other nodes.
///
/// What a client publishes is stored in four places: a row in the table, a lease that heartbeats
/// renew, a record for the peers, and the service that queries read. Only `commit` and `retract`
/// change more than one of them, which keeps them consistent.
struct client_shard_state : actor_state {
  static constexpr const char* name = "client-shard";

  explicit client_shard_state(client_shard_actor::pointer me) : self(me) {}

  void start(node_context_ptr context, std::size_t index);

  void on(register_instance& msg);
  void on(const deregister_instance& msg);
  void on(apply_instance& msg);
  void on(const apply_removal& msg);
  void on(const revive_instance& msg);
  void on(const subscribe_client& msg);
  void on(const publish_refused& msg);
  void on(const service_asks_rows& msg);
  void on(sync_records& msg);
  void on(const connection_superseded& msg);
  void on(const connection_left& msg);
  void on(const check_record& msg);
  void on(const cluster_changed& msg);
  void on(const service_gives_rows& msg);
  void on(const shard_recovery_started& msg);
  void on(const reassign_more& msg);
  void on(const announce_changes& msg);
  void on(const timer_fired& msg);

  std::string key() const { return std::to_string(index); }
  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// A restarted shard gets its rows back from the services before it handles writes.
  struct recovering {
    std::uint64_t attempt = 0;
    std::optional<std::size_t> expected;
    std::size_t heard = 0;
    steady_time asked{};
    std::vector<std::function<void()>> waiting;
  };

  /// How a change affects the record of the publication.
  struct stamp {
    enum class kind : std::uint8_t {
      /// The client changed something, so the record gets a new version.
      next,
      /// Only the health may have changed.
      same,
      /// The record comes from a peer.
      told,
    };
    kind how = kind::next;
    // Only for `told`:
    std::int64_t version = 0;
    record_state state = record_state::healthy;
    connection_owner_ptr owner = nullptr;
    change_reason gone_why = change_reason::peer;
  };

  /// Postpones a write while the shard recovers.
  template <class Message>
  bool deferred(const Message& msg) {
    if (recovery)
      recovery->waiting.push_back([this, kept = Message(msg)]() mutable { on(kept); });
    return recovery != nullptr;
  }

  /// Adds or changes a publication in all four places.
  /// @param before the present row, null if there is none
  void commit(const publication_ptr& row, const publication_ptr& before, const stamp& as,
              change_cause cause, ticket_ptr answer);
  /// Removes a publication from all four places.
  void retract(const lease_ptr& lease, const stamp& as, change_cause cause,
               ticket_ptr answer = nullptr);
  /// Like `retract`, for a publication that the service does not have.
  change_id forget(const lease_ptr& lease, const stamp& as);
  change_id record(const publication_ptr& row, const publication_ptr& before, const stamp& as);
  /// This shard's step in the trace, unless the change began at another node or in Raft.
  template <class Event>
  first_step start_of(const lease& x, const stamp& as) const;

  void ask_registry();
  void finish_recovery();
  /// The lease of `known`, or a new one if that is null. Renewed, with the health of `what`.
  lease_ptr renewed_lease(const publication_ptr& known, const client_id& client,
                          const service_ref& service, const instance& what);
  /// Heartbeats that this node could not take don't count as missed: all leases start again after
  /// a pause, and whenever the node refuses requests. Sets `is_interrupted`.
  void restart_terms_if_interrupted(steady_time now);
  /// Sets the alarm. Without leases to check, the shard only has to notice pauses.
  void schedule_tick();
  /// @returns whether more leases are due
  bool check_leases();
  void lapse_unhealthy(const lease_ptr& lease, const lapse_rules& rules);
  /// @returns whether the instance was removed
  bool lapse_removed(const lease_ptr& lease, const lapse_rules& rules);
  void lapse_unsubscribed(const lease_ptr& lease);
  lapse_rules rules() const;
  /// Whether so many clients fell silent together that this node is probably at fault.
  bool suspects_local_fault(const lapse_rules& rules, steady_time now);
  void count_clients();

  // --- client_shard_sync.cpp ---
  struct incoming_record;
  void merge(const std::string& from, instance_record& theirs, const ticket_ptr& done);
  /// Merges a record of a connection to this node.
  void merge_own_connection(const std::string& from, const instance_record& theirs);
  void answer_end_of_own(const replica& mine, std::int64_t version);
  void take_theirs(incoming_record& x, record_state state);
  void take_gone(const incoming_record& x, record_state state, change_reason why);
  void take_alive(incoming_record& x, record_state state);
  void set_health(const publication_ptr& row, record_state state, std::int64_t version,
                  change_cause cause);
  /// Sends the row to its service again, or its removal, if the list differs.
  void repair_list(const replica& x);
  /// Makes the row equal to the record.
  void reconcile_row(const replica& x, change_reason why);
  /// Makes the rows of a restarted shard consistent with the records of the cluster.
  void reconcile_records();

  // --- client_shard_losses.cpp ---
  /// Finds out which node is responsible for each client, after the cluster has changed.
  void reassign_responsibility();
  void reassign(const lease_ptr& lease, steady_time now);
  /// Whether the client has exceeded its `silence_limit`, and this node may remove it.
  bool is_overdue(const lease& x) const;
  void lapse_overdue(const replica& x);
  /// Removes what a connection has published if its node is lost, or is down and was replaced.
  /// @returns whether it did
  bool drop_if_orphaned(const replica& x);
  void drop_lost(const replica& x, std::int64_t version);
  void drop_replaced(const replica& x);
  void drop_lost_connections();
  // These two functions continue the work in batches.
  void reassign_some();
  void drop_some();
  void walk_on();
  bool takes_part(const client_id& client) const { return context->shard_of(client) == index; }

  client_shard_actor::pointer self;
  node_context_ptr context;
  std::size_t index = 0;
  client_table table;
  std::optional<replicator> records;
  std::unique_ptr<recovering> recovery;
  std::size_t counted_clients = 0;
  std::size_t counted_persistent = 0;
  steady_time last_tick{};
  /// Time until the next check of leases. Shorter while many are due.
  milliseconds tick_interval;
  alarm timer;
  /// The alarm is set later than `tick_interval`, because there was nothing to check.
  bool is_resting = false;
  /// The node could not take heartbeats at the last tick, or there has been no tick yet.
  bool is_interrupted = true;
  /// The view by which leases were last assigned to nodes. Null in a standalone node.
  cluster_view_ptr assigned_by;
  /// An assignment that has not reached all leases yet. The others are still assigned by `before`.
  struct reassignment {
    cluster_view_ptr before;
    client_table::walk at;
  };
  std::optional<reassignment> reassigning;
  /// Progress of the search for connections of lost nodes.
  struct loss_walk {
    std::size_t bucket = 0;
    std::size_t dropped = 0;
  };
  std::optional<loss_walk> dropping;
  /// The message that continues either of them has been sent.
  bool walks_on = false;
  /// Since when this shard has been taking heartbeats.
  steady_time renewed_at_least{};
  /// Since when this node has been receiving the heartbeats of all rounds.
  steady_time listens_since{};
  std::optional<local_fault_detector> suspicion;
  steady_time lapsed_at_least = never;
};

/// A restarted shard gets its rows back from the services.
client_shard_actor::behavior_type
client_shard(client_shard_actor::stateful_pointer<client_shard_state> self,
             node_context_ptr context, std::size_t index, start_info_ptr origin);

} // namespace nacre
