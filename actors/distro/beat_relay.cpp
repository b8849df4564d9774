#include "actors/distro/beat_relay.hpp"

#include <algorithm>
#include <map>

#include "actors/cluster/replication.hpp"
#include "actors/cluster/silence_limit.hpp"
#include "protocol/text/counted.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// A longer interval puts more heartbeats into each message, but leases are renewed later. It must
/// stay far below the time after which an instance becomes unhealthy.
constexpr auto relay_interval = 200ms;

/// Older renewals are dropped. A node that was paused for so long loads all records again.
constexpr auto renewal_age_max = 5s;

/// Number of renewals after which a message is sent and the next one started.
constexpr std::size_t renewals_max = 10'000;

/// The peer to send renewals to. This is the responsible node if it receives our messages.
/// Otherwise it is the connected peer that last received something from us, which forwards them.
/// Null if no peer is connected.
cluster_peer_ptr way_to(const cluster_context& cluster, const cluster_view& view,
                        std::string_view responsible, renewal_route route, steady_time now) {
  auto target = view.find(responsible);
  if (!target)
    return nullptr;
  if (route == renewal_route::to_responsible && !target->hears_us(now))
    for (auto& other : view.members())
      if (other.link_open && (!target->link_open || other.last_heard_us > target->last_heard_us))
        target = &other;
  return target->link_open ? cluster.peers.find(target->address) : nullptr;
}

using clients_by_service = std::map<service_key_view, std::vector<std::string>>;

std::vector<renewals> messages_of(clients_by_service services, renewal_route route) {
  std::vector<renewals> all;
  auto gathered = renewals_max;
  for (auto& [service, clients] : services) {
    if (gathered >= renewals_max) {
      all.push_back({route, {}});
      gathered = 0;
    }
    gathered += clients.size();
    all.back().services.push_back({std::string(service.namespace_id), std::string(service.group),
                                   std::string(service.name), std::move(clients)});
  }
  return all;
}

/// @returns the number of renewals
std::size_t send_renewals(const cluster_context& cluster, cluster_peer& to, renewals message) {
  std::size_t count = 0;
  for (auto& x : message.services)
    count += x.clients.size();
  to.counters.renewals_sent += count;
  cluster.send(to, std::move(message));
  return count;
}

/// Groups renewals by the node that is responsible for the client, and by service.
class renewal_groups {
public:
  renewal_groups(const cluster_context& cluster, const cluster_view& view)
    : cluster_(cluster), view_(view) {}

  void add(const service_key_view& service, std::string address) {
    auto responsible = view_.ring().of(address);
    if (!responsible.empty() && responsible != view_.self())
      groups_[responsible][service].push_back(std::move(address));
  }

  /// Drops renewals if their responsible node can't be reached. The clients' next heartbeats follow
  /// soon. @returns how many were sent
  std::size_t send(renewal_route route, steady_time now) {
    std::size_t sent = 0;
    for (auto& [responsible, services] : groups_)
      if (auto peer = way_to(cluster_, view_, responsible, route, now))
        for (auto& message : messages_of(std::move(services), route))
          sent += send_renewals(cluster_, *peer, std::move(message));
    return sent;
  }

private:
  const cluster_context& cluster_;
  const cluster_view& view_;
  std::map<std::string_view, clients_by_service> groups_;
};

renewal_route route_to_all(const cluster_view& view, steady_time now) {
  auto is_missed = [&](const member& x) {
    return x.address != view.self() && x.state != member_state::down && !x.hears_us(now);
  };
  return std::ranges::any_of(view.members(), is_missed) ? renewal_route::to_all_through_peers
                                                        : renewal_route::to_all;
}

/// @returns the number of renewals
std::size_t send_to_all(const cluster_context& cluster, const renewals& message,
                        const cluster_peer* except = nullptr) {
  std::size_t sent = 0;
  for (auto& peer : cluster.peers.all())
    if (peer.get() != except && peer->open())
      sent += send_renewals(cluster, *peer, message);
  return sent;
}

} // namespace

void beat_relay_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  context->naming.leases.on_first_forward([address = self->address()] {
    if (auto relay = caf::actor_cast<beat_relay_actor>(address))
      caf::anon_send(relay, beats_waiting{});
  });
  relayed = context->clock.steady();
  relay_soon();
}

void beat_relay_state::relay_soon() {
  timer.set(self, relayed + relay_interval, context->clock.steady());
}

void beat_relay_state::on(const beats_waiting&) { relay_soon(); }

void beat_relay_state::on(const cluster_changed&) { relay_soon(); }

void beat_relay_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  auto& cluster = *context->cluster;
  auto& leases = context->naming.leases;
  auto view = cluster.now();
  auto now = relayed = context->clock.steady();
  auto round = round_length(context->options.cluster);
  // A member that has returned may have missed many rounds.
  if (now - round_began >= round || view->reunited() > round_began) {
    round_began = now;
    leases.start_round();
  }
  timer.set(self, std::max(round_began + round, now + relay_interval), now);
  auto renewed = leases.take_forwarded();
  renewal_groups groups(cluster, *view);
  clients_by_service for_all;
  for (auto& x : renewed)
    if (x->told_round.exchange(leases.round()) != leases.round())
      for_all[x->service->view()].push_back(x->client.address());
    else
      groups.add(x->service->view(), x->client.address());
  passed_on += groups.send(renewal_route::to_responsible, now);
  for (auto& message : messages_of(std::move(for_all), route_to_all(*view, now)))
    passed_on += send_to_all(cluster, message);
}

void take_renewals(node_context& context, cluster_peer& from, const renewals& msg,
                   milliseconds age) {
  if (age > renewal_age_max)
    return;
  auto now = context.clock.steady();
  auto& cluster = *context.cluster;
  auto view = cluster.now();
  bool is_for_all = msg.route >= renewal_route::to_all;
  renewal_groups further(cluster, *view);
  client_verify_failed unknown;
  for (auto& x : msg.services) {
    service_key_view service{x.namespace_id, x.group, x.service};
    hashed_service_key hashed(service);
    for (auto& address : x.clients) {
      auto parts = split_host_port(address);
      if (!parts)
        continue;
      bool is_responsible = view->ring().of(address) == view->self();
      if (!is_responsible && msg.route == renewal_route::to_responsible)
        further.add(service, address);
      if (!is_responsible && !is_for_all)
        continue;
      auto done =
        context.naming.leases.renew_for_peer(hashed, parts->host, parts->port, now, is_for_all);
      if (done == renewal::unknown && is_responsible) {
        unknown.keys.push_back({address, false, x.namespace_id, x.group, x.service});
      } else if (done == renewal::unhealthy) {
        client_id client{std::string(parts->host), parts->port};
        caf::anon_send(context.shard(client),
                       revive_instance{make_service_ref(service), client, nullptr});
      }
    }
  }
  further.send(renewal_route::forwarded_to_responsible, now);
  if (msg.route == renewal_route::to_all_through_peers)
    send_to_all(cluster, {renewal_route::to_all, msg.services}, &from);
  if (!unknown.keys.empty())
    cluster.send(from, std::move(unknown));
}

std::string beat_relay_state::summary() const {
  return counted(passed_on, "heartbeat") + " forwarded";
}

void beat_relay_state::details(json_writer& out) const { out.field("passedOn", passed_on); }

beat_relay_actor::behavior_type
beat_relay(beat_relay_actor::stateful_pointer<beat_relay_state> self, node_context_ptr context,
           start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
