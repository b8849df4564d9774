#include "actors/cluster/replication.hpp"

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

record_state state_of(const publication& x) {
  // Only heartbeats decide about the health here. For a connection, the health of its instances is
  // part of what it published.
  bool judged = x.lease->client.kind == client_kind::ephemeral;
  return judged && !x.healthy() ? record_state::unhealthy : record_state::healthy;
}

} // namespace

replicator::replicator(caf::local_actor* self, node_context& node) : self_(self), node_(node) {}

bool replicator::replicates(const client_id& client) const {
  return node_.cluster != nullptr && client.kind != client_kind::persistent;
}

change_id replicator::reserve() const {
  if (!node_.cluster)
    return {};
  return {node_.clock.common.next(node_.clock.steady()), record_state::healthy};
}

change_id replicator::changed(const publication_ptr& x, change_id reserved) {
  auto& lease = x->lease;
  if (!replicates(lease->client))
    return {};
  auto now = node_.clock.steady();
  auto version = node_.cluster->replicas.put_next({lease, 0, state_of(*x), x}, [&](auto before) {
    return reserved.number > before ? reserved.number : node_.clock.common.next(now, before);
  });
  if (is_connection(lease->client.kind))
    node_.cluster->registrations.add(*x, version, now);
  return announce(lease, {version, state_of(*x)});
}

void replicator::confirm(const publication_ptr& x) {
  if (!replicates(x->lease->client))
    return;
  auto known = node_.cluster->replicas.find(*x->lease);
  if (!known || !known->what)
    changed(x);
}

change_id replicator::health_changed(const publication_ptr& x) {
  auto& lease = x->lease;
  if (!replicates(lease->client))
    return {};
  auto known = node_.cluster->replicas.find(*lease);
  if (!known)
    return changed(x);
  known->state = state_of(*x);
  known->what = x;
  node_.cluster->replicas.put(*known);
  return announce(lease, {known->version, known->state});
}

change_id replicator::ended(const lease_ptr& lease, record_state gone, change_reason why) {
  if (!replicates(lease->client))
    return {};
  auto& replicas = node_.cluster->replicas;
  auto now = node_.clock.steady();
  auto known = replicas.find(*lease);
  auto version = known ? known->version : 0;
  // The client may register again at another node immediately. If its removal was the later request
  // after all, the instance expires.
  if (gone == record_state::removed && known && known->what && !is_connection(lease->client.kind))
    version = node_.clock.common.yielding(now, version);
  else if (gone == record_state::removed || !known)
    version = node_.clock.common.next(now, version);
  replicas.put({lease, version, gone, nullptr, known ? known->owner : nullptr, now, why});
  return announce(lease, {version, gone});
}

change_id replicator::current_id(const lease& x) const {
  auto known = node_.cluster->replicas.find(x);
  return known ? change_id{known->version, known->state} : change_id{};
}

change_id replicator::announce(const lease_ptr& lease, change_id id) {
  wake();
  changes_.push_back({lease, id});
  return id;
}

void replicator::announce(const lease_ptr& lease) { announce(lease, current_id(*lease)); }

void replicator::announce_to(const std::string& peer, const lease_ptr& lease) {
  wake();
  for_one_[peer].push_back({lease, current_id(*lease)});
}

/// Schedules `flush` after the messages that are already in the mailbox, which belong to the same
/// batch.
void replicator::wake() {
  if (changes_.empty() && for_one_.empty())
    caf::anon_send(caf::actor_cast<caf::actor>(self_), announce_changes{});
}

void replicator::flush() {
  auto share = [](std::vector<changed_record>& changes) {
    return client_changed{
      std::make_shared<const std::vector<changed_record>>(std::exchange(changes, {}))};
  };
  if (!changes_.empty()) {
    auto message = share(changes_);
    // Changes for peers without a link are dropped. `distro_verify` finds the differences later.
    for (auto& peer : node_.cluster->peers.all())
      if (peer->open())
        caf::anon_send(peer->sync.get(), message);
  }
  for (auto& [address, changes] : std::exchange(for_one_, {}))
    if (auto peer = node_.cluster->peers.find(address); peer && peer->open())
      caf::anon_send(peer->sync.get(), share(changes));
}

void dispatch_records(const node_context& context, const std::string& from,
                      std::vector<instance_record> records, const ticket_ptr& done) {
  std::vector<sync_records> of_shard(context.naming.shards.size());
  for (auto& x : records)
    if (auto client = client_of(x.summary.key))
      of_shard[context.shard_of(*client)].records.push_back(std::move(x));
  for (std::size_t i = 0; i < of_shard.size(); ++i) {
    if (of_shard[i].records.empty())
      continue;
    of_shard[i].from = from;
    of_shard[i].done = done;
    caf::anon_send(context.naming.shards[i].get(), std::move(of_shard[i]));
  }
}

record_key key_of(const replica& x) {
  auto& client = x.lease->client;
  auto& service = *x.lease->service;
  bool connection = is_connection(client.kind);
  return {connection ? client.ip.str() : client.address(), connection, service.namespace_id,
          service.group, service.name};
}

std::optional<replica> find_record(const replica_table& all, const record_key& key) {
  auto client = client_of(key);
  if (!client)
    return std::nullopt;
  service_key_view service{key.namespace_id, key.group, key.service};
  if (auto found = all.find(*client, service); found || !key.connection)
    return found;
  client->kind = client_kind::connection; // a key doesn't name the node of the connection
  return all.find(*client, service);
}

instance_record record_of(const cluster_view& cluster, const replica& x, steady_time now) {
  instance_record record;
  record.summary = {key_of(x), x.version, x.state};
  if (x.owner) {
    record.owner = x.owner->node;
    record.owner_incarnation = x.owner->incarnation;
  } else if (record.summary.key.connection) {
    record.owner = cluster.self();
    record.owner_incarnation = cluster.incarnation();
  } else {
    record.idle_ms = to_ms(idle_of(*x.lease, now));
  }
  // Only clients that send heartbeats have an idle time. For connections, this field says why the
  // record was removed, 0 if unknown.
  if (record.summary.key.connection && x.state == record_state::removed
      && x.gone_why != change_reason::peer)
    record.idle_ms = static_cast<std::int64_t>(x.gone_why) + 1;
  if (x.what)
    record.instances.assign(x.what->instances.begin(), x.what->instances.end());
  return record;
}

change_reason gone_why(const instance_record& x) {
  bool lapsed = x.summary.state == record_state::lapsed;
  if (!x.summary.key.connection)
    return lapsed ? change_reason::beats_stopped : change_reason::request;
  if (lapsed)
    return change_reason::peer_lost;
  for (auto why :
       {change_reason::request, change_reason::connection_closed, change_reason::connection_silent})
    if (x.idle_ms == static_cast<std::int64_t>(why) + 1)
      return why;
  return change_reason::peer;
}

std::size_t wire_bytes(const instance_record& x) {
  auto& key = x.summary.key;
  // Numbers, booleans, and the lengths of all strings and of the list.
  std::size_t bytes = 50 + key.client.size() + key.namespace_id.size() + key.group.size()
                      + key.service.size() + x.owner.size();
  for (auto& one : x.instances)
    bytes += wire_bytes(one);
  return bytes;
}

std::optional<client_id> client_of(const record_key& key) {
  if (key.connection)
    return client_id{key.client, 0, client_kind::remote_connection};
  auto address = split_host_port(key.client);
  if (!address)
    return std::nullopt;
  return client_id{std::string(address->host), address->port, client_kind::ephemeral};
}

milliseconds idle_of(const lease& x, steady_time now) {
  return std::max(milliseconds(0), now - x.renewed.load());
}

} // namespace nacre
