#include "actors/distro/distro_sync.hpp"

#include <algorithm>
#include <utility>

#include "actors/cluster/distro_rules.hpp"
#include "actors/cluster/replication.hpp"
#include "logging/logs.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// A batch ends when it has this many changes, or its records reach this size. The heartbeats of
/// Raft wait behind it.
constexpr std::size_t batch_max = 500;
constexpr std::size_t batch_bytes_max = 256 * 1024;

/// Within this time after a batch that was acknowledged, single changes need no acknowledgement.
constexpr milliseconds ack_interval{100};

/// How long to wait before the changes of an unacknowledged batch are sent again. Doubles with each
/// failure.
constexpr milliseconds retry_min{200};
constexpr milliseconds retry_max{5'000};

/// A connection may have lapsed because its client has registered at another node. The peer must
/// get that registration first, or its list would lack the instance for a moment.
constexpr milliseconds lapse_delay{3'000};

bool must_wait(const replica& x, steady_time now) {
  return x.state == record_state::lapsed && x.owner && now < x.gone_since + lapse_delay;
}

/// Such a change can't wait, because the peer may need it as evidence that a proxy has stopped.
bool is_closed(const cluster_context& cluster, const changed_record& x) {
  if (x.id.state != record_state::removed || x.lease->client.kind != client_kind::connection)
    return false;
  auto record = cluster.replicas.find(*x.lease);
  return record && record->gone_why == change_reason::connection_closed;
}

bool has_usable_instance(const replica& x) {
  return x.what && std::ranges::any_of(x.what->instances, [](auto& one) { return is_usable(one); });
}

} // namespace

void distro_sync_state::start(node_context_ptr ctx, cluster_peer_ptr other) {
  context = std::move(ctx);
  peer = std::move(other);
  auto& opts = context->options.cluster;
  tasks.emplace(opts.sync_window, opts.sync_tasks_max);
  // If the previous actor failed, `distro_verify` will find the changes that it had not sent.
  peer->counters.pending = 0;
}

void distro_sync_state::on(const client_changed& msg) {
  if (!peer->open())
    return;
  auto now = context->clock.steady();
  auto at = context->clock.precise_wall();
  // If the queue is full, changes are dropped. `distro_verify` will find them.
  for (auto& x : *msg.records)
    if (is_closed(*context->cluster, x) ? tasks->submit_later(x.lease, {}, now, 0ms)
                                        : tasks->submit(x.lease, {}, now))
      trace<client_changed, step_action::queued>(at, *x.lease, x.id);
  if (under_way)
    count(now); // the changes are sent after the current batch
  else
    send_due(now);
}

void distro_sync_state::on(const client_verify_failed& msg) {
  if (!peer->open())
    return;
  auto now = context->clock.steady();
  for (auto& key : msg.keys)
    if (auto x = find_record(context->cluster->replicas, key)) {
      tasks->submit_later(x->lease, {}, now, 0ms);
      trace<client_verify_failed, step_action::requested>(context->clock.precise_wall(), *x->lease,
                                                          {x->version, x->state});
    }
  send_due(now);
}

void distro_sync_state::send_due(steady_time now) {
  if (!under_way && peer->open())
    send_batch(now);
  count(now);
  arm(now);
}

void distro_sync_state::send_batch(steady_time now) {
  auto& cluster = *context->cluster;
  auto view = cluster.now();
  record_batch message;
  message.records.reserve(std::min(tasks->pending(), batch_max));
  task_list taken;
  std::vector<changed_record> included;
  std::size_t bytes = 0;
  while (taken.size() < batch_max && bytes < batch_bytes_max) {
    auto due = tasks->take_due(now, 1);
    if (due.empty())
      break;
    auto& lease = due.front().first;
    auto x = cluster.replicas.find(*lease);
    if (x && must_wait(*x, now)) {
      tasks->submit_later(lease, {}, now, x->gone_since + lapse_delay - now);
      continue;
    }
    if (x) {
      // The peer pushes a loss after a shorter time than this window, so a recovery can't wait.
      if (!has_usable_instance(*x) && holds(distro_rule::sync_recovery_immediately))
        tasks->end_window(lease, now);
      message.records.push_back(record_of(*view, *x, now));
      bytes += wire_bytes(message.records.back());
      included.push_back({std::move(x->lease), {x->version, x->state}});
    }
    taken.push_back(std::move(due.front()));
  }
  cluster.note_batch(bytes, now);
  if (taken.empty())
    return;
  peer->counters.records_sent += message.records.size();
  // An acknowledgement wakes both nodes again. It is only needed to collect changes that follow
  // each other closely, and to notice a peer that is behind.
  bool is_sparse = std::exchange(last_sent, now) != now && taken.size() == 1;
  bool needs_ack = !is_sparse || now >= next_ack_needed;
  message.number = needs_ack ? ++last_number : record_batch::needs_no_ack;
  auto at = context->clock.precise_wall(); // before the peer can have it
  bool is_sent = peer->send(view->incarnation(), std::move(message));
  if (is_sent)
    for (auto& x : included)
      trace<distro_delay_task, step_action::sent>(at, *x.lease, x.id);
  if (needs_ack || !is_sent)
    under_way = batch{needs_ack ? last_number : ++last_number, now, std::move(taken)};
}

void distro_sync_state::on(const batch_ack& msg) {
  if (!under_way || under_way->number != msg.number)
    return;
  next_ack_needed = under_way->sent + ack_interval;
  under_way.reset();
  failures = 0;
  auto now = context->clock.steady();
  // Changes that wait for the end of their merge window are not late.
  peer->counters.pending_since = std::min(now, tasks->next_due().value_or(now));
  send_due(now);
}

void distro_sync_state::on(const link_state& msg) {
  under_way.reset();
  failures = 0;
  if (!msg.open) {
    auto& opts = context->options.cluster;
    tasks.emplace(opts.sync_window, opts.sync_tasks_max);
  }
  send_due(context->clock.steady());
}

void distro_sync_state::give_up_batch(steady_time now) {
  auto delay = std::min(retry_max, retry_min * (1 << std::min(failures++, 10u)));
  logs::cluster.debug("sync-unacknowledged by {}: batch {}, retrying in {} ms", peer->address,
                      under_way->number, delay.count());
  for (auto& [lease, task] : under_way->tasks)
    tasks->submit_later(lease, {}, now, delay);
  under_way.reset();
}

void distro_sync_state::on(const distro_delay_task& msg) {
  if (!timer.rings(msg))
    return;
  auto now = context->clock.steady();
  auto timeout = context->options.cluster.sync_timeout;
  if (under_way && context->cluster->is_lost(*peer, under_way->sent, timeout, now))
    give_up_batch(now);
  send_due(now);
}

void distro_sync_state::arm(steady_time now) {
  auto due = tasks->next_due();
  if (under_way)
    due = std::max(under_way->sent + context->options.cluster.sync_timeout,
                   now + delivery_check::interval);
  if (due)
    timer.set<distro_delay_task>(self, std::max(*due, now + 1ms), now);
}

void distro_sync_state::count(steady_time now) {
  auto& counters = peer->counters;
  counters.pending = tasks->pending() + (under_way ? under_way->tasks.size() : 0);
  if (counters.pending == 0)
    counters.pending_since = never;
  else if (counters.pending_since.load() == never)
    counters.pending_since = now;
}

std::string distro_sync_state::summary() const {
  return counted(peer->counters.pending.load(), "change") + " pending, "
         + counted(peer->counters.records_sent.load(), "record") + " sent";
}

void distro_sync_state::details(json_writer& out) const {
  out.field("pendingTasks", peer->counters.pending.load())
    .field("recordsSent", peer->counters.records_sent.load())
    .field("batchUnderWay", under_way.has_value());
}

distro_sync_actor::behavior_type
distro_sync(distro_sync_actor::stateful_pointer<distro_sync_state> self, node_context_ptr context,
            cluster_peer_ptr peer, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context), std::move(peer));
}

} // namespace nacre
