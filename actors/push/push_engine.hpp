#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"
#include "actors/runtime/delay_tasks.hpp"

namespace nacre {

/// A pending push of one service.
struct push_delay_task {
  static constexpr const char* event = "PushDelayTask";
  /// Push to all subscribers. Otherwise, only to `targets`.
  bool to_all = false;
  std::set<client_id> targets;
  /// When the oldest change happened that this push reports.
  steady_time since{};

  void merge(push_delay_task&& newer) {
    to_all = to_all || newer.to_all;
    since = std::min(since, newer.since);
    if (to_all)
      targets.clear();
    else
      targets.merge(newer.targets);
  }
};

/// State of `push_engine`: merges changes. When a push is due, passes the newest view to the
/// channel of each subscriber.
struct push_engine_state : actor_state {
  static constexpr const char* name = "push-engine";

  explicit push_engine_state(push_engine_actor::pointer me) : self(me) {}

  void start(node_context_ptr context);

  void on(const service_changed& msg);
  void on(const service_subscribed& msg);
  void on(const push_channel_restarted& msg);
  void on(const timer_fired& msg);

  std::string summary() const;
  void details(json_writer& out) const;

private:
  using task_table = delay_tasks<service_ref, push_delay_task, service_ref_hash, service_ref_equal>;

  /// Sends the pushes that are due, and sets the timer for the next ones.
  void run();
  void push(const service_ref& service, const push_delay_task& task);
  /// Postpones the push while the list is withheld from this subscriber, or for its `loss_delay`.
  /// @returns whether anything was pushed now
  bool push_to(const service_view& view, const subscriber_ptr& who, steady_time changed_at);
  /// The datagram for one selection of clusters, created once per push. Its `packet` is null if the
  /// list is too long.
  const udp_push_task& packet(const service_view& view, const std::string& clusters);
  std::shared_ptr<const std::string> make_datagram(const service_view& view,
                                                   const rendered_list& list,
                                                   std::int64_t cache_millis,
                                                   const udp_push_task& task);
  void warn_too_large(const service_view& view);
  std::int64_t next_packet_ref_time();

  push_engine_actor::pointer self;
  node_context_ptr context;
  std::optional<task_table> tasks;
  /// The datagrams of the current push, by `clusters`.
  std::map<std::string, udp_push_task> packets;
  /// The last instances that didn't fit into a datagram, and the length of `clusters` in that
  /// attempt. The same instances with a text at least as long need no further attempt.
  std::weak_ptr<const rendered_hosts> too_large;
  std::size_t too_large_clusters = 0;
  /// When the last warning about a service was logged, if that was within the last minute.
  std::map<service_ref, steady_time> warned;
  alarm timer;
};

/// A restarted actor pushes the current lists to all subscribers.
push_engine_actor::behavior_type
push_engine(push_engine_actor::stateful_pointer<push_engine_state> self, node_context_ptr context,
            start_info_ptr origin);

} // namespace nacre
