// The part of `service` that ends the registrations of a client's earlier connections.
#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/distro_rules.hpp"
#include "actors/naming/service.hpp"

namespace nacre {

connection_ptr service_state::moved_connection(const publication& x) const {
  auto& client = x.lease->client;
  auto known =
    client.kind == client_kind::connection ? context->connections.table.find(client.ip) : nullptr;
  return known && known->moved ? known : nullptr;
}

void service_state::on(const client_moved& msg) {
  auto is_successor = [this](const publication* x) {
    return is_connection(x->lease->client.kind) && !moved_connection(*x);
  };
  auto old = moved_connection(*msg.what);
  if (old && std::ranges::any_of(table->sharing_address(*msg.what), is_successor))
    self->send(old->actor.get(), registered_elsewhere{msg.what->lease});
}

/// A client that was asked to move has registered `x` over its new connection. Notifies its old
/// connection, if that was to this node.
void service_state::notify_moved(const publication& x) {
  if (!context->connections.table.has_moved() || !is_connection(x.lease->client.kind)
      || moved_connection(x))
    return;
  for (auto* y : table->sharing_address(x))
    if (auto old = moved_connection(*y))
      self->send(old->actor.get(), registered_elsewhere{y->lease});
}

void service_state::end_superseded(const publication& x) {
  if (!context->cluster || !is_connection(x.lease->client.kind))
    return;
  auto& cluster = *context->cluster;
  auto view = cluster.now();
  if (!view->some_owner_is_down())
    return;
  auto others = table->sharing_address(x);
  std::erase(others, &x);
  if (others.empty())
    return;
  auto record = [&](const client_id& of) {
    return cluster.replicas.find(of, table->key()->view());
  };
  auto own = record(x.lease->client);
  if (own && own->owner && view->is_down(*own->owner))
    return;
  // A connection to this node stores its record after it has sent `x`.
  auto version = own && own->what.get() == &x ? own->version : INT64_MAX;
  publication_addresses addresses(x);
  for (auto* y : others) {
    auto& client = y->lease->client;
    bool is_same_kind = client.is_bridge() == x.lease->client.is_bridge();
    if (client.kind != client_kind::remote_connection || !is_same_kind || !addresses.cover_most(*y))
      continue;
    if (auto old = record(client);
        old && old->version < version && old->owner && view->is_down(*old->owner))
      self->send(context->shard(client), connection_superseded{y->lease});
  }
}

void service_state::on(const client_left& msg) {
  end_left_behind(*msg.what, false);
  complete(msg.answer);
}

void service_state::end_left_behind(const publication& x, bool is_whole) {
  if (x.lease->client.kind != client_kind::connection || x.lease->client.is_bridge()
      || !holds(distro_rule::end_left_behind))
    return;
  auto others = table->sharing_address(x);
  if (others.empty())
    return;
  publication_addresses addresses(x);
  for (auto* y : others) {
    auto& client = y->lease->client;
    if (!is_connection(client.kind) || client.is_bridge()
        || (is_whole && !addresses.cover_most(*y)))
      continue;
    if (client.kind == client_kind::remote_connection)
      self->send(context->shard(client), connection_left{y->lease});
    else if (auto old = context->connections.table.find(client.ip); old && old->is_left())
      self->send(old->actor.get(), registered_elsewhere{y->lease, true});
  }
}

} // namespace nacre
