// The part of `client_shard` that keeps rows, lists and the records of the cluster equal.
#include "actors/base/fetch_max.hpp"
#include "actors/cluster/distro_rules.hpp"
#include "actors/cluster/record_merge.hpp"
#include "actors/naming/client_shard.hpp"
#include "actors/naming/service.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

change_cause reported_by(const std::string& peer, change_reason why) {
  return {.why = why, .by = peer, .is_from_peer = true};
}

/// Why a peer reports a change of health.
change_cause health_cause(record_state state, const std::string& peer) {
  return reported_by(peer, state == record_state::healthy ? change_reason::beat
                                                          : change_reason::beats_stopped);
}

/// `lease::first_timeout` for a client that has no lease here.
milliseconds first_timeout_of(const lease_terms& x) {
  return milliseconds(std::min(x.beat_timeout_ms, x.delete_timeout_ms));
}

bool is_fresh(record_state state, milliseconds idle, milliseconds term) {
  return state == record_state::healthy && idle <= term;
}

/// A third node may have missed the end of a connection. So while the owner is connected, only
/// its own records are accepted.
bool hears_owner_itself(const cluster_view& view, const std::string& from,
                        const instance_record& theirs, steady_time now) {
  return from != theirs.owner && view.serves()
         && view.is_up({theirs.owner, theirs.owner_incarnation})
         && view.find(theirs.owner)->hears_us(now);
}

merge_facts facts_of_connection(const cluster_view& view, const std::string& from,
                                const instance_record& theirs) {
  connection_owner owner{theirs.owner, theirs.owner_incarnation};
  auto node = view.find(owner.node);
  bool is_earlier_run = node && owner.incarnation < node->incarnation;
  bool is_from_owner =
    from == owner.node && (!is_earlier_run || !holds(distro_rule::tell_runs_apart));
  return {.fresh = is_from_owner || view.is_up(owner),
          .is_connection = true,
          .owner_lost = !is_from_owner && view.is_lost(owner)};
}

merge_facts facts_of_heartbeats(const cluster_view& view, const std::string& from,
                                const client_id& client, const replica* mine,
                                const instance_record& theirs, steady_time now) {
  merge_facts facts;
  auto responsible = view.responsible_for(client);
  facts.is_responsible = responsible == view.self();
  facts.sender_is_responsible = responsible == from;
  auto term = first_timeout_of(lease_terms());
  if (mine && is_alive(mine->state))
    term = mine->lease->first_timeout();
  else if (!theirs.instances.empty())
    term = first_timeout_of(lease_terms_of(theirs.instances.front().metadata));
  milliseconds their_idle(theirs.idle_ms);
  auto my_idle = mine ? idle_of(*mine->lease, now) : their_idle;
  // The same heartbeat seems a little later on each node that it passes.
  if (abs(my_idle - their_idle) > term / 3)
    facts.later = my_idle < their_idle ? later_heartbeat::mine : later_heartbeat::theirs;
  else
    my_idle = their_idle = std::max(my_idle, their_idle);
  facts.fresh = is_fresh(theirs.summary.state, their_idle, term)
                || (mine && is_fresh(mine->state, my_idle, term));
  return facts;
}

} // namespace

/// A record from a peer, and what this node has for the same client and service.
struct client_shard_state::incoming_record {
  const std::string& from;
  instance_record& theirs;
  /// Released once queries return the record.
  const ticket_ptr& done;
  client_id client;
  service_key_view service;
  std::optional<replica> mine;
  /// Null if there is no row.
  publication_ptr row;
  /// The node of the connection. Null for ip:port clients.
  connection_owner_ptr owner;
};

void client_shard_state::on(sync_records& msg) {
  if (deferred(msg))
    return;
  for (auto& x : msg.records)
    merge(msg.from, x, msg.done);
  count_clients();
}

void client_shard_state::merge(const std::string& from, instance_record& theirs,
                               const ticket_ptr& done) {
  auto& cluster = *context->cluster;
  auto& key = theirs.summary.key;
  auto view = cluster.now();
  if (key.connection && theirs.owner == cluster.self
      && theirs.owner_incarnation == view->incarnation())
    return merge_own_connection(from, theirs);
  auto now = context->clock.steady();
  auto client = client_of(key);
  if (!client || (key.connection && hears_owner_itself(*view, from, theirs, now)))
    return;
  service_key_view service{key.namespace_id, key.group, key.service};
  incoming_record x{from,
                    theirs,
                    done,
                    *client,
                    service,
                    cluster.replicas.find(*client, service),
                    table.find(*client, service),
                    key.connection ? cluster.owner(theirs.owner, theirs.owner_incarnation)
                                   : nullptr};
  auto* mine = x.mine ? &*x.mine : nullptr;
  auto facts = key.connection ? facts_of_connection(*view, from, theirs)
                              : facts_of_heartbeats(*view, from, *client, mine, theirs, now);
  auto result = merge_record(mine ? merge_side{mine->version, mine->state} : merge_side{},
                             {theirs.summary.version, theirs.summary.state}, facts);
  if (mine && !key.connection) {
    milliseconds idle(theirs.idle_ms);
    if (is_fresh(theirs.summary.state, idle, mine->lease->first_timeout())
        || (facts.later == later_heartbeat::theirs
            && theirs.summary.state != record_state::removed))
      fetch_max(mine->lease->renewed, now - idle);
  }
  switch (result.keep) {
    case merge_result::content::theirs:
      take_theirs(x, result.state);
      break;
    case merge_result::content::mine:
      if (x.row && mine && mine->state != result.state)
        set_health(x.row, result.state, mine->version, health_cause(result.state, from));
      break;
    case merge_result::content::mine_renewed:
      if (x.row)
        records->changed(x.row);
      break;
  }
  if (!mine)
    return;
  // Correct peers that have received the old health.
  bool new_verdict = facts.is_responsible && is_alive(result.state) && result.state != mine->state;
  if (new_verdict)
    records->announce(mine->lease);
  else if (result.notify_sender)
    records->announce_to(from, mine->lease);
}

void client_shard_state::merge_own_connection(const std::string& from,
                                              const instance_record& theirs) {
  auto& cluster = *context->cluster;
  auto& key = theirs.summary.key;
  client_id client{key.client, 0, client_kind::connection};
  service_key_view service{key.namespace_id, key.group, key.service};
  auto mine = cluster.replicas.find(client, service);
  if (!is_alive(theirs.summary.state) && !mine)
    return;
  bool is_newer = !mine || mine->version < theirs.summary.version;
  if (is_newer && mine && is_alive(mine->state))
    return answer_end_of_own(*mine, theirs.summary.version);
  if (is_newer) {
    // The peer has a record of a connection to this node that this node doesn't know. So the record
    // is outdated.
    lease_ptr lease =
      make_lease(context->naming.directory.shared_key(service), client, context->clock.steady());
    auto version = context->clock.common.next(context->clock.steady(), theirs.summary.version);
    replica gone{lease, version, record_state::removed, nullptr, nullptr, context->clock.steady()};
    cluster.replicas.put_if_newer(gone);
    mine = std::move(gone);
  }
  records->announce_to(from, mine->lease);
}

/// Only this node knows whether the client is still connected. If that is not clear yet, the next
/// comparison asks again.
void client_shard_state::answer_end_of_own(const replica& mine, std::int64_t version) {
  auto& cluster = *context->cluster;
  auto now = context->clock.steady();
  auto owner = context->connections.table.find(mine.lease->client.ip);
  if (owner && owner->is_left())
    return self->send(owner->actor.get(), registered_elsewhere{mine.lease, true});
  constexpr auto recently = 7s; // SDKs send a message every 5 s
  if (!owner || owner->ended || now - owner->active.load() > recently
      || cluster.pauses.is_catching_up(now))
    return;
  cluster.replicas.raise_version(mine.lease, context->clock.common.next(now, version));
  records->announce(mine.lease);
}

void client_shard_state::take_theirs(incoming_record& x, record_state state) {
  bool beats = x.client.kind == client_kind::ephemeral;
  if (is_alive(state) && beats && x.theirs.instances.empty())
    state = record_state::removed; // an ip:port client has exactly one instance
  if (is_alive(state))
    take_alive(x, state);
  else
    take_gone(x, state, gone_why(x.theirs));
}

void client_shard_state::take_gone(const incoming_record& x, record_state state,
                                   change_reason why) {
  stamp told{stamp::kind::told, x.theirs.summary.version, state, x.owner, why};
  if (x.row)
    return retract(x.row->lease, told, reported_by(x.from, told.gone_why));
  auto now = context->clock.steady();
  milliseconds idle(x.client.kind == client_kind::ephemeral ? x.theirs.idle_ms : 0);
  auto lease = make_lease(context->naming.directory.shared_key(x.service), x.client, now - idle);
  context->cluster->replicas.put(
    {lease, told.version, state, nullptr, x.owner, now, told.gone_why});
}

void client_shard_state::take_alive(incoming_record& x, record_state state) {
  auto& cluster = *context->cluster;
  auto& told = x.theirs.instances;
  instance_list instances(std::make_move_iterator(told.begin()),
                          std::make_move_iterator(told.end()));
  bool beats = x.client.kind == client_kind::ephemeral;
  auto now = context->clock.steady();
  auto lease = x.row ? x.row->lease : nullptr;
  if (!lease) {
    lease = make_lease(context->naming.directory.shared_key(x.service), table.shared_id(x.client),
                       now - milliseconds(x.theirs.idle_ms),
                       beats ? lease_terms_of(instances.front().metadata) : lease_terms());
    lease->term_starts = now; // counts if this node is or becomes responsible
    lease->responsible_elsewhere = !beats || !cluster.now()->is_responsible(x.client);
  }
  if (beats) {
    instances.front().healthy = state == record_state::healthy;
    lease->healthy = instances.front().healthy;
  }
  auto row = make_publication(lease, std::move(instances));
  stamp as{stamp::kind::told, x.theirs.summary.version, state, x.owner};
  if (!beats)
    cluster.registrations.add(*row, as.version, now);
  // A node that was cut off for long has kept clients that the others have removed and forgotten.
  if (beats && !x.row && context->options.liveness.expire_instance && is_overdue(*lease)) {
    auto& stored = context->naming.metadata;
    apply_terms(*row, stored.overrides(x.service).get(), stored.metadata(x.service).get());
    if (is_overdue(*lease)) {
      take_gone(x, record_state::lapsed, change_reason::beats_stopped);
      return records->announce_to(x.from, lease);
    }
  }
  if (x.row && same_publication(*x.row, *row))
    return cluster.replicas.put({lease, as.version, state, x.row, x.owner});
  auto cause = reported_by(x.from, change_reason::request);
  if (!cluster.serves())
    cause.why = change_reason::restart; // this node is still loading the cluster's data
  else if (beats && x.row && x.row->healthy() != row->healthy())
    cause = health_cause(state, x.from);
  commit(row, x.row, as, std::move(cause), x.done);
}

void client_shard_state::set_health(const publication_ptr& row, record_state state,
                                    std::int64_t version, change_cause cause) {
  bool healthy = state == record_state::healthy;
  row->lease->healthy = healthy;
  commit(with_health(*row, healthy), row, {stamp::kind::told, version, state}, std::move(cause),
         nullptr);
}

// --- records, rows and lists ---

void client_shard_state::on(const check_record& msg) {
  auto x = context->cluster->replicas.find(*msg.lease);
  if (!x || recovery)
    return;
  reconcile_row(*x, change_reason::repair);
  repair_list(*x);
  if (is_alive(x->state) && x->owner)
    drop_if_orphaned(*x);
  else if (is_alive(x->state) && is_overdue(*x->lease))
    lapse_overdue(*x);
  count_clients();
}

void client_shard_state::repair_list(const replica& x) {
  auto& service = x.lease->service;
  auto view = context->naming.directory.find(service->view());
  auto listed = view ? view->publication_of(x.lease->client) : nullptr;
  change_cause cause{change_reason::repair};
  if (x.what && x.what != listed)
    send_to_service(self, context, service, client_register_service{x.what, cause}, false);
  else if (!x.what && listed)
    send_to_service(self, context, service,
                    client_deregister_service{listed->lease, cause, nullptr});
}

void client_shard_state::reconcile_row(const replica& x, change_reason why) {
  auto row = table.find(x.lease->client, x.lease->service->view());
  if (row == x.what || (row && x.what && same_publication(*row, *x.what)))
    return;
  stamp as{stamp::kind::told, x.version, x.state, x.owner};
  if (x.what)
    commit(x.what, row, as, {why}, nullptr);
  else
    retract(row->lease, as, {why});
}

void client_shard_state::reconcile_records() {
  auto& cluster = *context->cluster;
  cluster.replicas.for_each([&](const replica& x) {
    if (x.lease->client.kind != client_kind::connection && takes_part(x.lease->client))
      reconcile_row(x, change_reason::restart);
  });
  std::vector<publication_ptr> unknown;
  table.for_each_publication([&](const publication_ptr& x) {
    if (!cluster.replicas.find(*x->lease))
      unknown.push_back(x);
  });
  for (auto& x : unknown)
    records->changed(x);
  reassign_responsibility();
  drop_lost_connections();
}

} // namespace nacre
