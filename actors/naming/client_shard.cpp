#include "actors/naming/client_shard.hpp"

#include "actors/cluster/distro_rules.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/naming/admission.hpp"
#include "actors/naming/service.hpp"
#include "logging/logs.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// How often leases are checked. An expired lease is noticed at most this much later, unless many
/// expire together.
constexpr milliseconds tick_interval_max{250};

/// How often leases are checked while more of them are due than one check can handle.
constexpr milliseconds tick_interval_min{1};

/// The interval while there is nothing to check.
constexpr milliseconds resting_tick_interval = pause_detector::standstill / 2;

/// If more time than this passed between two ticks, the process was paused and may have missed
/// heartbeats. So every lease is renewed.
constexpr milliseconds tick_gap_max{5'000};

/// Size of the sample that estimates how many clients are silent.
constexpr std::size_t silence_sample = 1'000;

/// Maximum number of removals per check that get their own log line.
constexpr std::size_t removals_told = 10;

/// A recovery without all answers starts again after this time.
constexpr milliseconds recovery_retry{300};

} // namespace

void client_shard_state::start(node_context_ptr ctx, std::size_t shard_index) {
  context = std::move(ctx);
  index = shard_index;
  records.emplace(self, *context);
  last_tick = renewed_at_least = listens_since = context->clock.steady();
  auto& bounds = context->options.health;
  suspicion.emplace(bounds.suspicious_targets_min, bounds.suspicious_percent);
  if (context->cluster)
    assigned_by = context->cluster->now();
  if (is_restart(origin)) {
    recovery = std::make_unique<recovering>();
    ask_registry();
  }
  tick_interval = tick_interval_max;
  schedule_tick();
}

// --- the four places of a publication ---

change_id client_shard_state::record(const publication_ptr& row, const publication_ptr& before,
                                     const stamp& as) {
  if (as.how == stamp::kind::next)
    return records->changed(row);
  if (as.how == stamp::kind::same)
    return before && before->healthy() != row->healthy() ? records->health_changed(row)
                                                         : change_id{};
  context->cluster->replicas.put({row->lease, as.version, as.state, row, as.owner});
  return {as.version, as.state};
}

template <class Event>
first_step client_shard_state::start_of(const lease& x, const stamp& as) const {
  if (as.how == stamp::kind::told || x.client.kind == client_kind::persistent)
    return {};
  return first_step_of<client_shard_state, Event>(context->clock.precise_wall());
}

void client_shard_state::commit(const publication_ptr& row, const publication_ptr& before,
                                const stamp& as, change_cause cause, ticket_ptr answer) {
  auto& lease = row->lease;
  cause.first = as.how == stamp::kind::same ? start_of<health_change_started>(*lease, as)
                                            : start_of<registration_started>(*lease, as);
  table.put(row, lease->renewed);
  if (is_resting && table.has_checks())
    schedule_tick();
  bool new_lease = !before || before->lease != lease;
  if (new_lease && lease->client.kind == client_kind::ephemeral)
    context->naming.leases.insert(lease);
  if (auto id = record(row, before, as); id.number != 0)
    cause.id = id;
  bool is_request = as.how == stamp::kind::next && lease->client.kind == client_kind::ephemeral;
  client_register_service event{row, std::move(cause), answer, is_request};
  if (send_to_service(self, context, lease->service, std::move(event), is_request))
    return;
  forget(lease, {stamp::kind::next});
  complete(answer, services_limit_reached(*context));
}

change_id client_shard_state::forget(const lease_ptr& lease, const stamp& as) {
  table.remove(lease->client, lease->service->view());
  context->naming.leases.erase(lease);
  if (as.how != stamp::kind::told)
    return records->ended(lease, as.how == stamp::kind::next ? record_state::removed
                                                             : record_state::lapsed);
  context->cluster->replicas.put(
    {lease, as.version, as.state, nullptr, as.owner, context->clock.steady(), as.gone_why});
  return {as.version, as.state};
}

void client_shard_state::retract(const lease_ptr& lease, const stamp& as, change_cause cause,
                                 ticket_ptr answer) {
  cause.first = start_of<removal_started>(*lease, as);
  if (auto id = forget(lease, as); id.number != 0)
    cause.id = id;
  send_to_service(self, context, lease->service,
                  client_deregister_service{lease, std::move(cause), std::move(answer)});
}

// --- writes of clients ---

lease_ptr client_shard_state::renewed_lease(const publication_ptr& known, const client_id& client,
                                            const service_ref& service, const instance& what) {
  auto now = context->clock.steady();
  auto lease = known ? known->lease
                     : make_lease(context->naming.directory.shared_key(service->view()), client,
                                  now, lease_terms_of(what.metadata));
  if (!known)
    lease->responsible_elsewhere = assigned_by && !assigned_by->is_responsible(client);
  lease->renewed = now;
  lease->healthy = what.healthy;
  return lease;
}

void client_shard_state::on(register_instance& msg) {
  if (deferred(msg))
    return;
  auto known = table.find(msg.client, msg.service->view());
  instance_list instances;
  instances.push_back(std::move(msg.what));
  if (auto admitted = admit_instances(*context, known.get(), instances); !admitted.ok())
    return complete(msg.answer, std::move(admitted));
  auto lease = renewed_lease(known, msg.client, msg.service, instances.front());
  auto row = make_publication(lease, std::move(instances));
  // Some clients register again instead of sending heartbeats, and those pass a broken link faster
  // than records do. A heartbeat would make an unhealthy instance healthy.
  if (known && lease->responsible_elsewhere && row->healthy())
    context->naming.leases.forward(lease);
  // Even the same content gets a new version: a change at another node may be on its way.
  bool is_news = !context->cluster || holds(distro_rule::version_each_registration) || !known
                 || !same_publication(*known, *row);
  commit(row, known, {is_news ? stamp::kind::next : stamp::kind::same}, std::move(msg.cause),
         std::move(msg.answer));
  count_clients();
}

void client_shard_state::on(const deregister_instance& msg) {
  if (deferred(msg))
    return;
  if (auto known = table.find(msg.client, msg.service->view())) {
    retract(known->lease, {stamp::kind::next}, msg.cause, msg.answer);
    return count_clients();
  }
  // The registration may still be on its way from another node. So remember the removal, unless
  // memory is short: requests can name any number of instances that never existed. Without this
  // record, a late registration stays until its lease expires.
  if (!context->memory.all.spent())
    records->ended(make_lease(msg.service, msg.client, context->clock.steady()),
                   record_state::removed);
  complete(msg.answer); // as in Nacos, removing an unknown instance is not an error
}

void client_shard_state::on(apply_instance& msg) {
  if (deferred(msg))
    return;
  auto known = table.find(msg.client, msg.service->view());
  auto lease = renewed_lease(known, msg.client, msg.service, msg.what);
  instance_list instances;
  instances.push_back(std::move(msg.what));
  commit(make_publication(lease, std::move(instances)), known, {}, std::move(msg.cause),
         std::move(msg.answer));
  count_clients();
}

void client_shard_state::on(const apply_removal& msg) {
  if (deferred(msg))
    return;
  auto known = table.find(msg.client, msg.service->view());
  if (!known)
    return complete(msg.answer);
  retract(known->lease, {}, msg.cause, msg.answer);
  count_clients();
}

void client_shard_state::on(const revive_instance& msg) {
  if (deferred(msg))
    return;
  auto known = table.find(msg.client, msg.service->view());
  if (!known)
    return complete(msg.answer, {ec::lease_not_found, "instance not found"});
  known->lease->renewed = context->clock.steady();
  if (known->lease->healthy.exchange(true))
    return complete(msg.answer);
  commit(with_health(*known, true), known, {stamp::kind::same}, {change_reason::beat}, msg.answer);
}

void client_shard_state::on(const subscribe_client& msg) {
  if (deferred(msg))
    return;
  auto now = context->clock.steady();
  auto key = msg.service->view();
  auto known = table.find_subscription(msg.client, key);
  if (!admit_subscription(*context, known.get(), msg.clusters).ok())
    return; // the client's next query will try again
  lease_ptr lease =
    known ? known->lease : make_lease(context->naming.directory.shared_key(key), msg.client, now);
  auto x = successor_of(
    known, new subscriber(lease, with_selection(known.get(), msg.clusters), msg.app, msg.agent));
  x->lease->renewed = now;
  // Without a revision: a service without subscribers may have ended, and count from the start.
  x->confirm(msg.clusters, {0, msg.digest}, now);
  if (x == known)
    return;
  if (!send_to_service(self, context, lease->service, client_subscribe_service{x}))
    return (void)services_limit_reached(*context); // the next query will try again
  table.put(x, now);
  count_clients();
}

void client_shard_state::on(const publish_refused& msg) {
  auto& lease = msg.what->lease;
  if (table.find(lease->client, lease->service->view()) != msg.what)
    return; // a newer publication has replaced it
  forget(lease, {stamp::kind::next});
  count_clients();
}

void client_shard_state::on(const service_asks_rows& msg) {
  if (deferred(msg))
    return;
  shard_gives_rows answer;
  answer.shard = index;
  table.collect(msg.service->view(), answer.publications, answer.subscribers);
  if (auto service = context->naming.directory.find_actor(msg.service->view()))
    self->send(service, std::move(answer));
}

// --- recovery of a restarted shard ---

void client_shard_state::ask_registry() {
  recovery->attempt = ++context->naming.last_attempt;
  recovery->expected.reset();
  recovery->heard = 0;
  recovery->asked = context->clock.steady();
  self->send(context->naming.registry.get(), shard_asks_rows{index, recovery->attempt});
}

void client_shard_state::on(const service_gives_rows& msg) {
  if (!recovery || msg.attempt != recovery->attempt)
    return;
  auto now = context->clock.steady();
  for (auto& x : msg.publications) {
    table.put(x, now);
    if (x->lease->client.kind == client_kind::ephemeral)
      context->naming.leases.insert(x->lease);
  }
  for (auto& x : msg.subscribers)
    table.put(x, now);
  ++recovery->heard;
  if (recovery->heard == recovery->expected)
    finish_recovery();
}

void client_shard_state::on(const shard_recovery_started& msg) {
  if (!recovery || msg.attempt != recovery->attempt)
    return;
  recovery->expected = msg.services;
  if (recovery->heard == msg.services)
    finish_recovery();
}

void client_shard_state::finish_recovery() {
  auto done = std::move(recovery);
  count_clients();
  // If the shard failed in the middle of a write, there may be a lease without a row. Heartbeats
  // would keep it alive although queries don't return the instance.
  context->naming.leases.erase_all_if([this](const lease& x) {
    auto row =
      context->shard_of(x.client) == index ? table.find(x.client, x.service->view()) : nullptr;
    return context->shard_of(x.client) == index && (!row || row->lease.get() != &x);
  });
  logs::clients.info("shard-recovered {}: {} clients, {} publications, {} subscriptions", index,
                     table.clients(), table.publications(), table.subscriptions());
  if (context->cluster)
    reconcile_records();
  for (auto& write : done->waiting)
    write();
}

// --- leases ---

lapse_rules client_shard_state::rules() const {
  lapse_rules x;
  x.checks_enabled = context->naming.metadata.switches()->health_check_enabled;
  x.expire_instance = context->options.liveness.expire_instance;
  x.subscriber_timeout = context->options.liveness.subscriber_timeout;
  x.renewed_at_least = renewed_at_least;
  x.lapsed_at_least = lapsed_at_least;
  if (context->cluster) {
    auto view = context->cluster->now();
    x.checks_enabled &= view->may_judge_clients();
    x.reunited = view->reunited();
  }
  return x;
}

void client_shard_state::schedule_tick() {
  is_resting = !table.has_checks() && !recovery && !is_interrupted;
  auto now = context->clock.steady();
  timer.set(self, context->next_tick(now, is_resting ? resting_tick_interval : tick_interval), now);
}

void client_shard_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  // Each check handles a limited number of leases, so that other messages and threads don't wait.
  tick_interval = check_leases() ? std::max(tick_interval / 4, tick_interval_min)
                                 : std::min(tick_interval * 2, tick_interval_max);
  schedule_tick();
}

void client_shard_state::restart_terms_if_interrupted(steady_time now) {
  auto gap = now - std::exchange(last_tick, now);
  if (gap > tick_gap_max)
    logs::clients.warn("process-paused for {} ms: renewing all leases of shard {}", to_ms(gap),
                       index);
  is_interrupted = gap > tick_gap_max || why_no_requests(*context) != obstacle::none;
  if (is_interrupted)
    renewed_at_least = now;
  auto& cluster = context->cluster;
  bool misses_rounds = cluster && !cluster->now()->may_judge_clients();
  if (is_interrupted || misses_rounds)
    listens_since = now;
}

bool client_shard_state::check_leases() {
  auto now = context->clock.steady();
  restart_terms_if_interrupted(now);
  if (recovery && now - recovery->asked >= recovery_retry)
    ask_registry();
  if (recovery || is_interrupted)
    return false;
  auto r = rules();
  auto read_until = now - context->work.read_delay();
  auto lapses = table.due(read_until, r);
  auto stopped_beating = [](const lapse& x) {
    return x.what != lapse::kind::unsubscribed && x.lease->has_beaten;
  };
  bool any_stopped = std::ranges::any_of(lapses, stopped_beating);
  if ((any_stopped || suspicion->is_suspicious()) && suspects_local_fault(r, now))
    std::erase_if(lapses, stopped_beating);
  std::size_t removed = 0;
  for (auto& x : lapses) {
    switch (x.what) {
      case lapse::kind::unhealthy:
        lapse_unhealthy(x.lease, r);
        break;
      case lapse::kind::removed:
        if (lapse_removed(x.lease, r) && ++removed <= removals_told)
          logs::clients.info("instance-removed {} of {}: no heartbeat for {} ms",
                             x.lease->client.address(), x.lease->service->full_name(),
                             to_ms(now - x.lease->renewed.load()));
        break;
      case lapse::kind::unsubscribed:
        lapse_unsubscribed(x.lease);
        break;
    }
  }
  if (removed > removals_told)
    logs::clients.info("instances-removed {} more: no heartbeats, see the history of each service",
                       removed - removals_told);
  count_clients();
  return table.has_due(read_until);
}

bool client_shard_state::suspects_local_fault(const lapse_rules& r, steady_time now) {
  std::size_t healthy = 0;
  std::size_t silent = 0;
  context->naming.leases.sample(silence_sample, [&](const lease& x) {
    if (x.responsible_elsewhere || x.exempt || !x.healthy || !x.has_beaten)
      return;
    ++healthy;
    // By the time the first lease expires, clients that fell silent with it have missed a heartbeat
    // too.
    silent += now - r.term_starts(x) > x.beat_timeout.load() * 2 / 3 ? 1 : 0;
  });
  bool holds = suspicion->holds(silent, healthy, now);
  if (suspicion->is_new())
    logs::clients.warn(
      "local-fault-suspected: {} of {} clients of shard {} stopped their heartbeats at "
      "once; keeping their instances for a while",
      silent, healthy, index);
  if (holds)
    lapsed_at_least = now;
  return holds;
}

void client_shard_state::lapse_unhealthy(const lease_ptr& lease, const lapse_rules& r) {
  // A heartbeat may have arrived just now. Later ones find the lease unhealthy and send a message.
  bool stale = false;
  context->naming.leases.exclusively(lease, [&] {
    stale = context->clock.steady() - r.term_starts(*lease) > lease->beat_timeout.load();
    if (stale)
      lease->healthy = false;
  });
  auto known = table.find(lease->client, lease->service->view());
  if (stale && known)
    commit(with_health(*known, false), known, {stamp::kind::same}, {change_reason::beats_stopped},
           nullptr);
}

bool client_shard_state::lapse_removed(const lease_ptr& lease, const lapse_rules& r) {
  // After this, heartbeats find no lease to renew.
  bool gone = context->naming.leases.erase_if(lease, [&] {
    return context->clock.steady() - r.term_starts(*lease) > lease->delete_timeout.load();
  });
  if (gone)
    retract(lease, {stamp::kind::same}, {change_reason::beats_stopped});
  return gone;
}

void client_shard_state::lapse_unsubscribed(const lease_ptr& lease) {
  table.remove_subscription(lease->client, lease->service->view());
  send_to_service(self, context, lease->service,
                  client_unsubscribe_service{lease, {change_reason::queries_stopped}});
}

void client_shard_state::count_clients() {
  auto count = [](gauge& all, std::size_t now, std::size_t& counted) {
    if (now != counted)
      all += static_cast<std::int64_t>(now) - static_cast<std::int64_t>(counted);
    counted = now;
  };
  auto& all = context->naming;
  count(all.clients, table.clients(), counted_clients);
  count(all.persistent_clients, table.persistent_clients(), counted_persistent);
}

void client_shard_state::on(const announce_changes&) { records->flush(); }

// --- status ---

std::string client_shard_state::summary() const {
  return counted(table.clients(), "client") + ", " + counted(table.publications(), "publication")
         + ", " + counted(table.subscriptions(), "subscription")
         + (suspicion->is_suspicious() ? ", suspects a local fault" : "")
         + (recovery ? ", recovering" : "");
}

void client_shard_state::details(json_writer& out) const {
  out.field("clients", table.clients())
    .field("publications", table.publications())
    .field("subscriptions", table.subscriptions())
    .field("suspectsItself", suspicion->is_suspicious())
    .field("recovering", recovery != nullptr);
}

client_shard_actor::behavior_type
client_shard(client_shard_actor::stateful_pointer<client_shard_state> self,
             node_context_ptr context, std::size_t index, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context), index);
}

} // namespace nacre
