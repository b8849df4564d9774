#include "actors/cluster/client_loads.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/warm_up.hpp"

namespace nacre {

namespace {

/// Members report their clients with each heartbeat. An older report is worthless.
milliseconds report_term(const cluster_options& options) {
  constexpr milliseconds usual{5'000};
  return std::max(usual, 2 * options.heartbeat_interval);
}

node_report own_report(const node_context& context, const cluster_view& view) {
  node_report x;
  x.is_sure = context.warm_up.is_over && why_in_doubt(context) == obstacle::none;
  x.can_write = can_write(context);
  for (auto& other : view.members())
    if (other.hears_us(context.clock.steady()))
      x.linked.push_back(other.address);
  if (awaits_earlier_run(context))
    x.linked.push_back(view.self());
  return x;
}

node_condition own_condition(const node_context& context, const cluster_view& view) {
  auto wall = context.clock.wall();
  auto now = context.clock.steady();
  node_condition x{context.clock.common.told(now), to_ms(wall), {}};
  for (auto& one : view.members())
    if (one.writes_fail && (one.address == view.self() || one.is_connected()))
      x.failing_writers.push_back(one.address);
  return x;
}

} // namespace

bool can_write(const node_context& context) {
  auto group = context.store.view.get();
  return group && group->can_write && !context.store.is_full
         && why_no_configs(context) == obstacle::none;
}

bool reaches_leader(const node_context& context) {
  auto group = context.store.view.get();
  auto view = context.cluster->now();
  auto leader = group ? view->find(group->leader) : nullptr;
  return leader && (group->leads_here || leader->is_connected());
}

bool takes_clients(const node_context& context) {
  return why_no_clients(context) == obstacle::none;
}

void report_state(const node_context& context, cluster_peer& to) {
  auto view = context.cluster->now();
  if (!view->find(to.address))
    return;
  context.cluster->send(to, client_load{context.connections.table.size(), takes_clients(context)});
  context.cluster->send(to, drain_state{context.is_draining()});
  context.cluster->send(to, own_report(context, *view));
  context.cluster->send(to, own_condition(context, *view));
}

std::vector<node_load> loads_of_others(const node_context& context) {
  std::vector<node_load> loads;
  if (!context.cluster)
    return loads;
  auto now = context.clock.steady();
  auto term = report_term(context.options.cluster);
  auto view = context.cluster->now();
  for (auto& peer : context.cluster->peers.all()) {
    auto known = view->find(peer->address);
    if (!known)
      continue;
    node_load x;
    x.address = peer->address;
    x.incarnation = known->incarnation;
    auto& clients = peer->clients;
    bool is_up = known->state == member_state::up && known->loaded && !known->left;
    if (is_up && now - clients.reported.load() <= term)
      x.clients = clients.count;
    x.takes_clients = x.clients && clients.takes_more;
    loads.push_back(std::move(x));
  }
  return loads;
}

std::vector<node_load> nodes_for_clients(const node_context& context) {
  auto loads = loads_of_others(context);
  std::erase_if(loads, [](auto& x) { return !x.takes_clients; });
  return loads;
}

} // namespace nacre
