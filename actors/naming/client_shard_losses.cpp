// The part of `client_shard` that follows the failures of nodes: it takes over their clients, and
// removes those that have not returned in time.
#include "actors/cluster/distro_rules.hpp"
#include "actors/cluster/silence_limit.hpp"
#include "actors/naming/client_shard.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Maximum number of rows or records checked in one batch after the cluster has changed, so that
/// other messages don't wait.
constexpr std::size_t walked_at_once = 2'000;
constexpr milliseconds walk_pause{1};

/// The node of an earlier connection is asked to end a record until it answers, or counts as down.
constexpr milliseconds asking_interval{500};
constexpr milliseconds asking_timeout{15'000};

bool is_silent(const member& x) { return x.state == member_state::down && !x.dead; }

} // namespace

// --- responsibility ---

void client_shard_state::on(const cluster_changed& msg) {
  if (deferred(msg))
    return;
  if (msg.responsibility_changed)
    reassign_responsibility();
  if (msg.losses)
    drop_lost_connections();
}

void client_shard_state::reassign_responsibility() {
  while (reassigning) // finish it, as the next one needs the result
    reassign_some();
  reassigning = {std::exchange(assigned_by, context->cluster->now()), {}};
  reassign_some();
  walk_on();
}

void client_shard_state::reassign_some() {
  auto now = context->clock.steady();
  auto assign = [&](const publication_ptr& x) { reassign(x->lease, now); };
  if (!table.walk_ephemeral(reassigning->at, walked_at_once, assign))
    reassigning.reset();
}

void client_shard_state::walk_on() {
  if ((reassigning || dropping) && !std::exchange(walks_on, true))
    self->delayed_send(self, walk_pause, reassign_more{}); // don't block other actors
}

void client_shard_state::on(const reassign_more&) {
  walks_on = false;
  if (reassigning)
    reassign_some();
  if (dropping)
    drop_some();
  walk_on();
}

void client_shard_state::reassign(const lease_ptr& lease, steady_time now) {
  bool here = assigned_by->is_responsible(lease->client);
  bool taken_over = here && lease->responsible_elsewhere;
  lease->responsible_elsewhere = !here;
  // Clients of a silent node got more time. That ends when the node is connected again.
  auto& members = assigned_by->members();
  if (here && lease->term_starts.load() > now && std::ranges::none_of(members, is_silent))
    lease->term_starts = now;
  if (!taken_over)
    return;
  // Start a full term. If the previous node is only silent, its clients may still send heartbeats
  // there, so they get more time.
  auto responsible = assigned_by->find(reassigning->before->responsible_for(lease->client));
  milliseconds patience{0};
  if (responsible && is_silent(*responsible))
    patience = std::max(patience, context->options.cluster.silent_clients_after
                                    - lease->delete_timeout.load());
  lease->term_starts = now + patience;
  table.schedule_check(lease, now);
}

// --- clients that send heartbeats ---

bool client_shard_state::is_overdue(const lease& x) const {
  auto& terms = context->options.cluster;
  auto now = context->clock.steady();
  // The tick notices a pause, and this message may have been ahead of it.
  bool has_listened = now - last_tick < pause_detector::standstill
                      && now - listens_since > listening_needed(x, terms);
  return idle_of(x, now) > silence_limit(x, terms) && has_listened && !x.exempt
         && !context->stopping && rules().checks_enabled && holds(distro_rule::limit_silence);
}

void client_shard_state::lapse_overdue(const replica& x) {
  auto& lease = x.lease;
  lapse_rules without_grace;
  lease->term_starts = steady_time();
  if (context->options.liveness.expire_instance)
    lapse_removed(lease, without_grace);
  else if (lease->healthy)
    lapse_unhealthy(lease, without_grace);
}

// --- connections of other nodes ---

void client_shard_state::on(const connection_superseded& msg) {
  if (deferred(msg))
    return;
  auto& cluster = *context->cluster;
  auto x = cluster.replicas.find(*msg.lease);
  if (x && x->owner && is_alive(x->state) && cluster.now()->is_down(*x->owner))
    drop_replaced(*x);
}

void client_shard_state::on(const connection_left& msg) {
  if (deferred(msg))
    return;
  auto& cluster = *context->cluster;
  auto x = cluster.replicas.find(*msg.lease);
  bool is_repeated = msg.asked != never;
  if (!x || !x->owner || !is_alive(x->state) || (is_repeated && x->version != msg.version))
    return;
  replica gone{x->lease, x->version + 1,          record_state::removed, nullptr,
               x->owner, context->clock.steady(), change_reason::request};
  auto view = cluster.now();
  if (view->is_down(*x->owner)) {
    retract(x->lease, {stamp::kind::told, gone.version, gone.state, gone.owner, gone.gone_why},
            {gone.gone_why});
    records->announce(x->lease);
    count_clients();
  } else if (auto owner = cluster.peers.find(x->owner->node)) {
    // Only that node knows whether the client has left it, see `answer_end_of_own`.
    cluster.send(*owner, record_batch{.records = {record_of(*view, gone, gone.gone_since)}});
    // It may have failed without this node knowing yet.
    auto asked = is_repeated ? msg.asked : gone.gone_since;
    if (gone.gone_since - asked < asking_timeout)
      self->delayed_send(self, asking_interval, connection_left{x->lease, x->version, asked});
  }
}

bool client_shard_state::drop_if_orphaned(const replica& x) {
  auto& cluster = *context->cluster;
  auto view = cluster.now();
  // A bridge's copies pass between nodes and back, so a later one that has ended proves nothing.
  bool may_have_moved = !x.lease->client.is_bridge() && holds(distro_rule::replace_after_loss);
  if (view->is_lost(*x.owner))
    drop_lost(x, x.version);
  else if (view->is_down(*x.owner) && may_have_moved
           && cluster.registrations.has_later(*x.what, x.version, context->clock.steady()))
    drop_replaced(x);
  else
    return false;
  return true;
}

/// If the node was only silent, the record must not return with it.
void client_shard_state::drop_replaced(const replica& x) { drop_lost(x, x.version + 1); }

/// All nodes decide this for themselves. Only a restarted owner doesn't know when its last run
/// ended.
void client_shard_state::drop_lost(const replica& x, std::int64_t version) {
  retract(x.lease,
          {stamp::kind::told, version, record_state::lapsed, x.owner, change_reason::peer_lost},
          {change_reason::peer_lost, x.owner->node});
  records->announce_to(x.owner->node, x.lease);
}

void client_shard_state::drop_lost_connections() {
  dropping = {0, dropping ? dropping->dropped : 0};
  drop_some();
  walk_on();
}

void client_shard_state::drop_some() {
  auto& cluster = *context->cluster;
  for (std::size_t seen = 0; seen < walked_at_once; ++dropping->bucket) {
    if (dropping->bucket == replica_table::buckets_count) {
      if (dropping->dropped > 0)
        logs::clients.info("registrations-removed {}: the nodes of their clients are down; see the "
                           "history of their services (shard {})",
                           dropping->dropped, index);
      dropping.reset();
      break;
    }
    auto is_remote_connection = [&](const replica& x) {
      ++seen;
      return x.owner && is_alive(x.state) && takes_part(x.lease->client);
    };
    for (auto& x : cluster.replicas.bucket(dropping->bucket, is_remote_connection))
      if (drop_if_orphaned(x))
        ++dropping->dropped;
  }
  count_clients();
}

} // namespace nacre
