#include "actors/node/node.hpp"

#include "actors/access/access_keeper.hpp"
#include "actors/access/ldap_keeper.hpp"
#include "actors/access/oidc_keeper.hpp"
#include "actors/bridge/config_bridge.hpp"
#include "actors/bridge/service_bridge.hpp"
#include "actors/changes/change_keeper.hpp"
#include "actors/changes/state_publisher.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/warm_up.hpp"
#include "actors/configs/config_listeners.hpp"
#include "actors/connections/connection_balancer.hpp"
#include "actors/connections/connection_registry.hpp"
#include "actors/connections/fuzzy_watch.hpp"
#include "actors/distro/beat_relay.hpp"
#include "actors/distro/membership.hpp"
#include "actors/health/health_check.hpp"
#include "actors/naming/client_shard.hpp"
#include "actors/naming/override_keeper.hpp"
#include "actors/naming/service_registry.hpp"
#include "actors/node/inspector.hpp"
#include "actors/push/push_engine.hpp"
#include "actors/push/udp_push.hpp"
#include "actors/review/draft_scheduler.hpp"
#include "actors/sites/config_mirror.hpp"
#include "actors/sites/site_follower.hpp"
#include "actors/store/store.hpp"
#include "actors/store/store_writer.hpp"
#include "actors/xds/xds_catalog.hpp"
#include "config/thread_name.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

template <class State, class Cell, class Function, class... Args>
void node_state::add(Cell& cell, Function function, Args... args) {
  auto number = places.size();
  auto watch = [this, &cell, number] {
    if (auto actor = cell.get())
      children.watch<State>(number, actor);
    return cell.get() != nullptr;
  };
  using handle = decltype(cell.get());
  using pointer = typename handle::template stateful_pointer<State>;
  // Store the handle before the actor starts, because others send their answers to this handle.
  auto begin = [&cell, function](pointer actor, node_context_ptr ctx, Args... its,
                                 start_info_ptr origin) {
    if constexpr (requires { State::has_own_thread; })
      if (ctx->has_threads_for_disk)
        name_thread(State::name);
    cell.set(caf::actor_cast<handle>(actor));
    return function(actor, std::move(ctx), its..., std::move(origin));
  };
  place x;
  x.key = (std::string() + ... + std::to_string(args));
  x.spawn = [this, &cell, begin, args..., watch](start_info_ptr origin) {
    auto& system = self->system();
    if constexpr (requires { State::has_own_thread; })
      if (context->has_threads_for_disk) {
        cell.set(system.spawn<caf::detached>(begin, context, args..., std::move(origin)));
        return (void)watch();
      }
    cell.set(system.spawn(begin, context, args..., std::move(origin)));
    watch();
  };
  x.take_over = watch;
  x.present = [&cell] { return caf::actor_cast<caf::actor>(cell.get()); };
  places.push_back(std::move(x));
}

/// Each child only needs those before it. The `store` comes last: once it has read its disk, all
/// others take part in publishing the committed state.
void node_state::add_children() {
  auto& c = *context;
  add<change_keeper_state>(c.store.change_keeper, change_keeper);
  add<override_keeper_state>(c.naming.override_keeper, override_keeper);
  add<access_keeper_state>(c.access.keeper, access_keeper);
  add<ldap_keeper_state>(c.access.ldap, ldap_keeper);
  add<oidc_keeper_state>(c.access.oidc, oidc_keeper);
  add<config_listeners_state>(c.configs.listeners, config_listeners);
  add<state_publisher_state>(c.store.publisher, state_publisher);
  add<udp_push_state>(c.push.udp, udp_push);
  add<fuzzy_watch_state>(c.push.fuzzy_watch, fuzzy_watch);
  add<connection_registry_state>(c.connections.registry, connection_registry);
  add<connection_balancer_state>(c.connections.balancer, connection_balancer);
  add<push_engine_state>(c.push.engine, push_engine);
  add<inspector_state>(c.work.inspector, inspector);
  add<service_registry_state>(c.naming.registry, service_registry);
  if (c.cluster) {
    add<membership_state>(c.cluster->membership, membership);
    add<beat_relay_state>(c.cluster->beat_relay, beat_relay);
  }
  for (std::size_t i = 0; i < c.naming.shards.size(); ++i)
    add<client_shard_state>(c.naming.shards[i], client_shard, i);
  add<health_check_state>(c.naming.health_check, health_check);
  add<service_bridge_state>(c.bridges.services, service_bridge);
  add<config_bridge_state>(c.bridges.configs, config_bridge);
  add<site_follower_state>(c.sites.follower, site_follower);
  add<config_mirror_state>(c.sites.config_mirror, config_mirror);
  add<draft_scheduler_state>(c.configs.draft_scheduler, draft_scheduler);
  if (c.options.xds.enabled)
    add<xds_catalog_state>(c.discovery.xds.catalog, xds_catalog);
  add<store_writer_state>(c.store.writer, store_writer);
  add<store_state>(c.store.raft, store);
}

void node_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  self->set_down_handler([this](const caf::down_msg& msg) { on_down(msg); });
  self->set_exit_handler([this](const caf::exit_msg& msg) { on_exit(msg); });
  if (context->started.load() == never)
    context->started = context->clock.steady();
  add_children();
  for (std::size_t i = 0; i < places.size(); ++i)
    if (!places[i].take_over()) // otherwise, it is still running after a failure of the root actor
      places[i].spawn(children.next_birth(i));
  tend_warm_up();
}

void node_state::on(const cluster_changed&) { tend_warm_up(); }

void node_state::on(const timer_fired& msg) {
  if (timer.rings(msg))
    tend_warm_up();
}

void node_state::tend_warm_up() {
  constexpr milliseconds interval{100};
  constexpr milliseconds report_interval{1'000}; // the report of a member can end the warm-up
  auto& warm_up = context->warm_up;
  if (warm_up.is_over)
    return warm_up.remembered.set(nullptr);
  if (why_not_serving(*context) != obstacle::none)
    warm_up.began = never;
  else if (warm_up.began.load() == never)
    warm_up.began = context->clock.steady();
  if (!is_warming_up(*context) && why_no_empty_list(*context) == obstacle::none) {
    context->naming.directory.stop_awaiting(); // first, because xDS looks again once it is over
    warm_up.is_over = true;
  }
  auto now = context->clock.steady();
  auto left = warm_up.began.load() == never ? interval : warm_up_left(*context);
  timer.set(
    self, std::min(now + std::max(left, interval), context->next_tick(now, report_interval)), now);
}

void node_state::on_down(const caf::down_msg& msg) {
  respawn_failed<respawn_child>(*this, self, msg, context->runtime);
  if (stopping)
    stop_next();
}

void node_state::on(const respawn_child& msg) {
  if (!stopping)
    places[msg.child].spawn(children.next_birth(msg.child));
}

void node_state::on_exit(const caf::exit_msg&) {
  if (!std::exchange(stopping, true))
    stop_next();
}

void node_state::stop_next() {
  for (auto i = places.rbegin(); i != places.rend(); ++i)
    if (children.has(static_cast<std::size_t>(places.rend() - i - 1)))
      return self->send_exit(i->present(), caf::exit_reason::user_shutdown);
  context->naming.directory.for_each(
    [this](const service_ref&, const service_actor& actor, const service_view_ptr&) {
      self->send_exit(actor, caf::exit_reason::user_shutdown);
    });
  for (auto& x : context->connections.table.with_moved())
    self->send_exit(x->actor.get(), caf::exit_reason::user_shutdown);
  for (auto& x : context->discovery.xds.streams.all())
    self->send_exit(x->actor.get(), caf::exit_reason::user_shutdown);
  self->quit(caf::exit_reason::user_shutdown);
}

std::string node_state::summary() const {
  return counted(children.size(), "child", "children") + ", "
         + counted(children.restarts(), "restart");
}

void node_state::details(json_writer& out) const {
  out.field("children", children.size())
    .field("restarts", children.restarts())
    .field("warmingUp", !context->warm_up.is_over)
    .field("stopping", stopping);
}

node_actor::behavior_type node(node_actor::stateful_pointer<node_state> self,
                               node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

node_actor spawn_node(caf::actor_system& system, const node_context_ptr& context) {
  auto root = system.spawn(node, context, start_info_ptr{});
  context->work.root.set(root);
  return root;
}

std::size_t client_shards(const options& opts, std::size_t actor_threads) {
  return opts.client_shards != 0 ? opts.client_shards : std::max<std::size_t>(actor_threads, 2);
}

} // namespace nacre
