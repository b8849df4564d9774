#include "actors/connections/connection_balancer.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/connections/draining.hpp"
#include "actors/store/remaining_voters.hpp"
#include "logging/logs.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

constexpr milliseconds idle_interval{1'000};
constexpr milliseconds moving_interval{100};

/// Minimum number of clients to ask per second. If there are many, more are asked, so that all have
/// moved after this time.
constexpr std::size_t moved_per_second_min = 100;
constexpr std::size_t drain_seconds = 30;

/// A client that has just connected gets time to register before it is asked to move.
constexpr milliseconds arrival{5'000};

/// If no other node is ready for this time, a drained node returns to service. This also happens if
/// the last two nodes are drained at the same time.
constexpr milliseconds company_patience{3'000};

/// How often a drained node that has become the Raft leader again hands over the leadership.
constexpr milliseconds handover_interval{2'000};

/// Clients are spread automatically if no node was added, restarted or lost for this time.
constexpr milliseconds settled_after{60'000};
/// This happens slowly, since nobody waits for it.
constexpr std::size_t settling_seconds = 300;
/// It is not worth it for fewer clients than this, or if this node has only slightly more than the
/// average.
constexpr std::size_t worthwhile_min = 20;
constexpr std::size_t worthwhile_percent = 20;

/// How many of `clients` to ask.
std::size_t per_second(std::size_t clients) {
  return std::max(moved_per_second_min, clients / drain_seconds);
}

/// The same for each `moving_interval`.
std::size_t per_tick(std::size_t clients) {
  return per_second(clients) / static_cast<std::size_t>(1s / moving_interval);
}

bool needs_configs(const connection& x) { return x.listens || x.was_refused_configs; }

bool may_leave_old_data(const connection& x) { return needs_configs(x) || !x.has_returned; }

/// Over a new connection, older Go SDKs only listen again after five minutes.
bool moves_unharmed(const connection& x) {
  return !x.listens || !x.info.client_version.starts_with("Nacos-Go-Client");
}

/// Whether the same runs of the same nodes take clients.
bool same_nodes(const std::vector<node_load>& a, const std::vector<node_load>& b) {
  return std::ranges::equal(a, b, [](auto& x, auto& y) {
    return x.address == y.address && x.incarnation == y.incarnation;
  });
}

} // namespace

void rebalance_cluster(const node_context& context, std::uint32_t tolerance_percent) {
  caf::anon_send(context.connections.balancer.get(), rebalance_clients{tolerance_percent});
  for (auto& x : loads_of_others(context))
    if (x.clients) // otherwise, it may not understand the message
      if (auto peer = context.cluster->peers.find(x.address))
        context.cluster->send(*peer, rebalance_request{tolerance_percent});
}

void connection_balancer_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  changed_at = context->clock.steady();
  self->delayed_send(self, idle_interval, caf::tick_atom_v);
}

void connection_balancer_state::on(const caf::tick_atom&) {
  auto now = context->clock.steady();
  if (!context->is_draining())
    drained_per_tick = 0;
  if (context->stopping)
    rebalancing.reset();
  else if (context->is_draining())
    drain(now);
  else if (why_no_configs(*context) != obstacle::none)
    hand_over_clients(now);
  else if (rebalancing)
    rebalance(now);
  else if (context->options.connections.rebalance)
    rebalance_when_settled(now);
  auto next = context->is_draining() ? moving_interval
              : rebalancing          ? rebalancing->interval
                                     : idle_interval;
  self->delayed_send(self, context->next_tick(now, next) - now, caf::tick_atom_v);
}

// --- draining ---

void connection_balancer_state::drain(steady_time now) {
  rebalancing.reset();
  if (drained_per_tick == 0) {
    drained_per_tick = per_tick(context->connections.table.size());
    last_company = now;
  }
  if (!context->draining_is_forced && is_alone(now))
    return stop_draining(*context, "because no other node is ready");
  move_clients(drained_per_tick, now);
  hand_over_leadership(now);
}

bool connection_balancer_state::is_alone(steady_time now) {
  if (!nodes_for_clients(*context).empty())
    last_company = now;
  return now - last_company >= company_patience;
}

void connection_balancer_state::hand_over_leadership(steady_time now) {
  auto group = context->store.view.get();
  if (!group || !group->leads_here || now - leadership_handed_over < handover_interval)
    return;
  auto others = nodes_for_clients(*context);
  bool can_lead = std::ranges::any_of(
    others, [&](auto& x) { return std::ranges::contains(group->voters, x.address); });
  if (!can_lead) // another drained node would hand it back
    return;
  if (!context->draining_is_forced && !why_others_cant_write(*context).empty())
    return; // this node has to stay, and some members might not reach another leader
  leadership_handed_over = now;
  self->send(context->store.raft.get(), transfer_leadership{});
}

void connection_balancer_state::hand_over_clients(steady_time now) {
  rebalancing.reset();
  if (nodes_for_clients(*context).empty())
    return;
  self->send(context->configs.listeners.get(), release_polls{});
  auto count = per_second(context->connections.table.size());
  if (!knows_better_node(*context))
    return (void)move_clients(count, now, needs_configs);
  for (auto& x : move_clients(count, now, may_leave_old_data)) {
    // Admission uses the peer's address. Behind a proxy, only `client_ip` identifies the client.
    context->connections.handed_over.add(x->info.remote_ip, now);
    context->connections.handed_over.add(x->info.client_ip, now);
  }
}

std::vector<connection_ptr>
connection_balancer_state::move_clients(std::size_t count, steady_time now,
                                        bool (*is_chosen)(const connection&)) {
  client_shares shares(context->connections.table.size(), nodes_for_clients(*context));
  std::vector<connection_ptr> asked;
  auto wall = context->clock.wall();
  for (auto& x : context->connections.table.all()) {
    if (asked.size() == count)
      break;
    // The difference is negative if the clock was set back.
    bool is_new = std::chrono::abs(wall - x->info.connected_at) < arrival;
    if (x->asked_to_move.load() != never || is_new || x->info.id.starts_with(bridge_prefix)
        || (is_chosen && !is_chosen(*x)))
      continue;
    auto to = shares.next();
    if (!to)
      break;
    x->asked_to_move = now; // the actor may need a moment
    self->send(x->actor.get(), request_to_move(*context, *x, to->address));
    asked.push_back(x);
  }
  return asked;
}

// --- rebalancing ---

void connection_balancer_state::on(const rebalance_clients& msg) {
  client_shares shares(context->connections.table.size(), nodes_for_clients(*context));
  auto surplus = shares.surplus(msg.tolerance_percent);
  if (surplus > 0 && !context->is_draining())
    start_round({surplus, per_tick(surplus), moving_interval});
}

void connection_balancer_state::start_round(const round& next) {
  logs::clients.info("clients-rebalanced: asking {} clients to move to nodes with fewer",
                     next.left);
  rebalancing = next;
}

void connection_balancer_state::rebalance_when_settled(steady_time now) {
  auto others = nodes_for_clients(*context);
  if (!same_nodes(others, known)) {
    is_settled = false;
    changed_at = now;
  }
  known = others;
  // A member that is missing will return, and then clients move again anyway.
  if (is_settled || now - changed_at < settled_after || !context->cluster
      || others.size() + 1 < context->cluster->now()->members().size() || !takes_clients(*context))
    return;
  is_settled = true;
  auto surplus =
    client_shares(context->connections.table.size(), others).surplus(worthwhile_percent);
  if (surplus >= worthwhile_min)
    start_round({surplus, std::max<std::size_t>(1, surplus / settling_seconds), idle_interval});
}

void connection_balancer_state::rebalance(steady_time now) {
  auto connected = context->connections.table.all();
  auto staying =
    std::ranges::count_if(connected, [](auto& x) { return x->asked_to_move.load() == never; });
  client_shares shares(static_cast<std::size_t>(staying), nodes_for_clients(*context));
  auto count = std::min({rebalancing->left, rebalancing->per_tick, shares.surplus(0)});
  auto asked = move_clients(count, now, moves_unharmed).size();
  rebalancing->left -= asked;
  if (asked == 0 || rebalancing->left == 0)
    rebalancing.reset();
}

// --- status ---

std::string connection_balancer_state::summary() const {
  if (context->is_draining())
    return "moves all clients to other nodes";
  return rebalancing ? "moves " + counted(rebalancing->left, "client") + " to other nodes" : "idle";
}

void connection_balancer_state::details(json_writer& out) const {
  out.field("draining", context->is_draining())
    .field("clientsToMove", rebalancing ? rebalancing->left : 0)
    .field("settled", is_settled);
}

connection_balancer_actor::behavior_type
connection_balancer(connection_balancer_actor::stateful_pointer<connection_balancer_state> self,
                    node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
