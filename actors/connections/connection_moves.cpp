// The part of `connection_client` that moves its client to another node without a gap: the client's
// instances stay here until it has registered them there.
#include <algorithm>

#include "actors/connections/connection_client.hpp"
#include "actors/naming/service.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// How long a client may take to reconnect after `reset_connection`. Then its connection is closed.
constexpr milliseconds reset_grace{3'000};

/// How long an instance stays here after its client has registered it at another node. Nodes that
/// receive that registration later than this one would otherwise miss the instance for a moment.
constexpr milliseconds overlap{3'000};

/// How long requests are answered that the client still sends over its old connection.
constexpr milliseconds late_requests{5'000};

} // namespace

void connection_client_state::on(const reset_connection& msg) {
  if (connection->ended)
    return;
  auto fields = json_field("connectionId", connection->info.id);
  if (!msg.server_ip.empty())
    fields +=
      ',' + json_field("serverIp", msg.server_ip) + ',' + json_field("serverPort", msg.server_port);
  connection->link->send(
    {"ConnectResetRequest", request_body(next_request_id(), "internal", fields)});
  auto now = context->clock.steady();
  connection->asked_to_move = now;
  // Some SDKs don't know this request. They reconnect when the connection closes.
  reset_until = now + reset_grace;
  arm(*reset_until);
}

bool connection_client_state::has_moved(change_reason why) const {
  if (why != change_reason::connection_closed)
    return false;
  auto& cluster = context->cluster;
  return connection->asked_to_move.load() != never
         || (cluster && cluster->pauses.is_catching_up(context->clock.steady())
             && !cluster->peers.all().empty());
}

void connection_client_state::outlast_move() {
  auto& rows = connection->rows;
  auto& terms = context->options.cluster;
  auto now = context->clock.steady();
  if (!rows.subscriptions.empty()) // before they end, so that a trace never misses both
    context->connections.subscriber_moved_at = now;
  // After a long pause of this node, the others have already removed the instances.
  auto latest =
    connection->active.load() + std::max(terms.silent_clients_after, terms.dead_clients_after);
  outlast_client(latest, now + late_requests);
  logs::clients.info(
    "client-moved {} ({}): its {} registrations stay until it repeats them elsewhere",
    connection->info.id, connection->info.client_version, rows.publications.size());
}

void connection_client_state::outlast_client(steady_time at_most, steady_time late_until) {
  context->connections.table.set_moved(*connection);
  end_subscriptions();
  connection->rows.watches.clear();
  notify_fuzzy_watch();
  moved_until = late_until;
  kept_at_most = at_most;
  for (auto& [service, x] : connection->rows.publications)
    keep_moved(*x, context->clock.steady());
  arm_for_moved();
}

void connection_client_state::end_subscriptions() {
  for (auto& [service, x] : std::exchange(connection->rows.subscriptions, {}))
    send_to_service(self, context, service,
                    client_unsubscribe_service{x->lease, {change_reason::connection_closed}});
}

void connection_client_state::keep_moved(const publication& x, steady_time now) {
  kept_until[x.lease->service] =
    std::min(kept_at_most, now + context->options.cluster.dead_clients_after);
  send_to_service(self, context, x.lease->service, client_moved{&x});
}

void connection_client_state::on(const registered_elsewhere& msg) {
  if (msg.removed && !moved_until) { // the close of this connection is still on its way
    withdraw_instances request{msg.lease->service, nullptr};
    return on(request);
  }
  auto until = kept_until.find(msg.lease->service);
  if (until == kept_until.end())
    return;
  auto now = context->clock.steady();
  until->second = std::min(until->second, msg.removed ? now : now + overlap);
  arm(until->second);
}

void connection_client_state::arm_for_moved() {
  auto next = kept_until.empty() ? *moved_until : steady_time::max();
  for (auto& [service, until] : kept_until)
    next = std::min(next, until);
  arm(next);
}

void connection_client_state::remove_moved(steady_time now) {
  if (doubt)
    weigh_close(now);
  auto& publications = connection->rows.publications;
  std::vector<publication_ptr> due;
  for (auto& [service, until] : kept_until)
    if (until <= now)
      if (auto x = publications.find(service); x != publications.end())
        due.push_back(x->second);
  std::erase_if(kept_until, [now](auto& x) { return x.second <= now; });
  bool is_last = kept_until.empty() && now >= *moved_until;
  // First, as when a connection closes: a service that restarts now would take over the data.
  if (is_last) {
    context->access.callers.adopt(connection->caller, connection->info.id, context->clock.steady());
    context->connections.table.remove(connection->info.id);
  }
  for (auto& x : due) {
    publications.erase(x->lease->service);
    send_withdrawal(x->lease, {change_reason::connection_closed});
  }
  if (!is_last)
    return arm_for_moved();
  end_subscriptions();
  if (connection->listens)
    self->send(context->configs.listeners.get(), listening_client_gone{connection});
  if (is_restart(origin))
    verify_with_services();
  records->flush();
  self->quit();
}

} // namespace nacre
