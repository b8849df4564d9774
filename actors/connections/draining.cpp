#include "actors/connections/draining.hpp"

#include <algorithm>

#include "actors/cluster/client_loads.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "actors/store/remaining_voters.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Some clients know no other node and always return. The node waits for them this long.
constexpr milliseconds returning{60'000};

/// The slowest SDK (Python) registers again this long after it has moved.
constexpr milliseconds registering{30'000};

/// Other nodes must not start to drain at the same time, so they have to know this immediately.
void notify_others(const node_context& context) {
  if (context.cluster)
    for (auto& peer : context.cluster->peers.all())
      report_state(context, *peer);
}

verdict_obstacle clients_that(std::string_view code, std::size_t count, std::string_view what) {
  return {code, std::to_string(count) + (count == 1 ? " client " : " clients ") + std::string(what),
          static_cast<std::int64_t>(count)};
}

/// A voter that can't write doesn't count for the majority, and may never get the data.
bool is_dispensable(const node_context& context, const store_view& group,
                    const std::string& address) {
  auto peer = context.cluster->peers.find(address);
  auto report = peer ? peer->report.get() : nullptr;
  return report && !report->can_write && std::ranges::contains(group.voters, address);
}

/// A report can list a link as working for `heartbeat_patience` after it has broken, so only later
/// reports count. Each report follows a heartbeat, whose `last_heard_us` shows how recent it is.
void add_missing_reports(drain_progress& progress, const node_context& context, steady_time since) {
  if (auto view = context.cluster ? context.cluster->now() : nullptr)
    for (auto& x : view->members())
      if (x.address != view->self() && x.is_connected()
          && x.last_heard_us.value_or(never) < since + heartbeat_patience)
        progress.add({"report", "a new report of " + x.address, 0, x.address});
}

void add_needs_of_group(drain_progress& progress, const node_context& context) {
  auto why = why_others_cant_write(context);
  if (auto group = context.store.view.get())
    for (auto& x : group->incomplete_members)
      if (x.needs_this_node && !(why.empty() && is_dispensable(context, *group, x.address)))
        progress.add({"data", x.address + " to copy the replicated data", 0, x.address});
  if (!why.empty()) {
    progress.blocked_by = "enough other voters to be a majority without this node (" + why + ')';
    progress.add({"majority", progress.blocked_by, 0, {}, why});
  }
}

} // namespace

std::string start_draining(node_context& context, bool forced) {
  if (context.is_draining()) {
    context.draining_is_forced = forced; // a later caller may rely on the checks
    return {};
  }
  if (!forced && nodes_for_clients(context).empty())
    return "no other node is ready to take the clients";
  context.draining_is_forced = forced;
  context.draining_since = context.clock.steady();
  context.discovery.xds.update_port();
  notify_others(context);
  caf::anon_send(context.configs.listeners.get(), release_polls{});
  logs::clients.info("drain-started: {} clients move to other nodes",
                     context.connections.table.size());
  return {};
}

void stop_draining(node_context& context, std::string_view why) {
  if (context.draining_since.exchange(never) == never)
    return;
  context.discovery.xds.update_port();
  notify_others(context);
  logs::clients.info("drain-undone: this node is back in service, {}", why);
}

drain_progress progress_of_drain(const node_context& context) {
  drain_progress progress;
  auto now = context.clock.steady();
  auto since = context.draining_since.load();
  if (since == never)
    return progress;
  auto lasted = now - since;
  if (lasted < context.options.connections.drain_notice)
    progress.add({"load-balancers", "load balancers to notice that this node is not ready"});
  if (!context.draining_is_forced) {
    add_missing_reports(progress, context, since);
    add_needs_of_group(progress, context);
  }
  if (nodes_for_clients(context).empty()) {
    if (!context.draining_is_forced)
      progress.add({"no-other-node", "another node that is ready to take clients"});
    return progress;
  }
  // Without a majority, no other node may be able to lead.
  if (auto group = context.store.view.get();
      group && group->leads_here && why_others_cant_write(context).empty())
    progress.add({"leader", "another node to lead the Raft group"});
  auto opened = context.clock.wall(since), present = context.clock.wall();
  // A client from the future was here before the clock was set back.
  auto has_returned = [&](wall_time connected) {
    return connected >= opened && connected <= present;
  };
  std::size_t staying = 0, returned = 0, registering_again = 0;
  for (auto& x : context.connections.table.with_moved()) {
    if (x->info.id.starts_with(bridge_prefix))
      continue; // it can't move, and other nodes take over its copies after the stop
    bool came_back = has_returned(x->info.connected_at);
    if (came_back && lasted >= returning)
      continue; // it is asked to move again and again
    if (x->moved)
      registering_again += now - x->asked_to_move.load() < registering ? 1 : 0;
    else
      ++(came_back ? returned : staying);
  }
  if (staying > 0)
    progress.add(clients_that("clients", staying, "to move to other nodes"));
  if (returned > 0)
    progress.add(clients_that("returned-clients", returned, "that came back"));
  if (registering_again > 0)
    progress.add(
      clients_that("registering-clients", registering_again, "to register at their new nodes"));
  return progress;
}

} // namespace nacre
