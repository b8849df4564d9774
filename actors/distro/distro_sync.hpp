#pragma once

#include <optional>
#include <vector>

#include "actors/cluster/cluster_context.hpp"
#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/delay_tasks.hpp"

namespace nacre {

/// State of a `distro_sync`. Sends changes to one peer. A task only names the lease of a changed
/// record. The peer receives the record as it is at the time of sending. Without a link, changes
/// are dropped: `distro_verify` later finds what the peer missed.
struct distro_sync_state : actor_state {
  static constexpr const char* name = "distro-sync";

  explicit distro_sync_state(distro_sync_actor::pointer me) : self(me) {}

  void start(node_context_ptr context, cluster_peer_ptr peer);

  void on(const client_changed& msg);
  void on(const client_verify_failed& msg);
  void on(const batch_ack& msg);
  void on(const link_state& msg);
  void on(const distro_delay_task& msg);

  std::string key() const { return peer->address; }
  std::string summary() const;
  void details(json_writer& out) const;

private:
  /// Empty, because the key of the task contains everything.
  struct pending_change {
    void merge(pending_change&&) {}
  };

  struct lease_hash {
    std::size_t operator()(const lease_ptr& x) const { return std::hash<const lease*>{}(x.get()); }
  };

  using tasks_type = delay_tasks<lease_ptr, pending_change, lease_hash>;
  using task_list = std::vector<std::pair<lease_ptr, pending_change>>;

  /// The batch that the peer has not acknowledged yet. The next one is sent after that.
  struct batch {
    std::uint64_t number = 0;
    steady_time sent{};
    task_list tasks;
  };

  template <class Event, step_action Action>
  void trace(std::chrono::microseconds at, const lease& of, change_id id) const {
    context->naming.trace.add(step_of<distro_sync_state, Event, Action>, at, of, id,
                              peer->shared_address);
  }

  void send_due(steady_time now);
  void send_batch(steady_time now);
  /// Schedules all changes of the unacknowledged batch again.
  void give_up_batch(steady_time now);
  void arm(steady_time now);
  void count(steady_time now);

  distro_sync_actor::pointer self;
  node_context_ptr context;
  cluster_peer_ptr peer;
  std::optional<tasks_type> tasks;
  std::optional<batch> under_way;
  std::uint64_t last_number = 0;
  steady_time last_sent = never;
  steady_time next_ack_needed = never;
  unsigned failures = 0;
  alarm timer;
};

distro_sync_actor::behavior_type
distro_sync(distro_sync_actor::stateful_pointer<distro_sync_state> self, node_context_ptr context,
            cluster_peer_ptr peer, start_info_ptr origin);

} // namespace nacre
