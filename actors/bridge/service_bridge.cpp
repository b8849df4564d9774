#include "actors/bridge/service_bridge.hpp"

#include "actors/bridge/post_to.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

/// Names are read this often, or less often if Nacos takes long for them.
constexpr milliseconds inventory_interval{2'000};
constexpr milliseconds inventory_interval_max{30'000};
constexpr milliseconds comparison_interval{60'000};
/// Reading from Nacos is followed by a pause that is this many times as long.
constexpr int pause_factor = 200;
/// A difference counts if it lasts this long.
constexpr milliseconds difference_lasts{10'000};
constexpr milliseconds figures_interval{5'000};
/// More are only counted.
constexpr std::size_t differences_shown = 1'000;

/// Whether a link can continue with other settings than before.
bool has_same_servers(bridge_link a, const bridge_link& b) {
  a.paused = b.paused;
  return a == b;
}

outcome no_bridge(const std::string& name) {
  return {ec::service_not_found, "there is no bridge '" + name + "'"};
}

} // namespace

service_bridge_state::link::link(service_bridge_state& of, bridge_link x,
                                 const std::string& cluster_mark)
  : settings(std::move(x)),
    mark(cluster_mark),
    cluster(of.context->bridges.network->open(settings)),
    budget(bridge_duty(*of.context).nodes()),
    from_nacos(of.self->system(), of.context, settings, cluster, post_to(of.self), budget),
    to_nacos(of.context, settings, mark, cluster, post_to(of.self), budget, from_nacos),
    outages(of.context, post_to(of.self), from_nacos) {}

void service_bridge_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  self->delayed_send(self, bridge_interval, caf::tick_atom_v);
}

void service_bridge_state::update_links() {
  auto now = context->bridges.state.get();
  if (now == state)
    return;
  state = std::move(now);
  for (auto i = links.begin(); i != links.end();) {
    auto wanted = state->links.find(i->first);
    if (wanted != state->links.end() && has_same_servers(wanted->second, i->second->settings)) {
      ++i;
      continue;
    }
    if (wanted == state->links.end()) {
      i->second->from_nacos.end();
      logs::bridge.info("bridge-removed {}", i->first);
    }
    i = links.erase(i);
  }
  for (auto& [name, settings] : state->links) {
    auto& x = links[name];
    if (!x)
      x = std::make_unique<link>(*this, settings, state->mark);
    x->from_nacos.pause(settings.paused);
  }
}

void service_bridge_state::on(const caf::tick_atom&) {
  bool is_ready = is_ready_for_bridges(*context);
  if (is_ready)
    update_links();
  self->delayed_send(self, links.empty() ? idle_bridge_interval : bridge_interval,
                     caf::tick_atom_v);
  if (!is_ready)
    return;
  auto now = context->clock.steady();
  for (auto& [name, x] : links) {
    x->from_nacos.check(now);
    if (state->links.at(name).paused)
      continue;
    x->to_nacos.check(now);
    x->outages.check(x->from_nacos.is_connected(), now);
    if (!x->is_reading && now >= x->next_inventory && x->from_nacos.is_connected())
      read_names(name, *x, now);
    bool has_names = x->next_inventory != never;
    bool is_copied = x->compared != never || (has_names && x->from_nacos.waiting() == 0);
    if (is_copied && !x->is_comparing && now >= x->next_comparison && x->from_nacos.is_connected()
        && bridge_duty(*context).leads(name))
      compare(name, *x, now);
  }
  if (now >= next_figures)
    publish_figures(now);
}

void service_bridge_state::publish_figures(steady_time now) {
  next_figures = now + figures_interval;
  if (links.empty())
    return context->bridges.figures.set(nullptr);
  auto all = std::make_shared<std::map<std::string, bridge_figures>>();
  for (auto& [name, x] : links) {
    auto& one = (*all)[name];
    one.is_connected = x->from_nacos.is_connected();
    one.from_nacos = x->from_nacos.copies();
    one.to_nacos = x->to_nacos.published();
    one.delay = x->to_nacos.delay(now);
    for (auto& doubt : x->from_nacos.doubtful_removals())
      one.removals_waiting += doubt.instances;
    if (x->compared != never)
      one.differences = x->differences.size();
    one.requests = x->budget.requests();
  }
  context->bridges.figures.set(std::move(all));
}

void service_bridge_state::read_names(const std::string& link_name, link& x, steady_time now) {
  x.is_reading = true;
  read_inventory(x.cluster, x.from_nacos.working_server(), post_to(self),
                 [this, link_name, now, cluster = x.cluster](const nacos_inventory& found) {
                   auto i = links.find(link_name);
                   if (i != links.end() && i->second->cluster == cluster)
                     take_inventory(link_name, found, now);
                 });
}

void service_bridge_state::take_inventory(const std::string& link_name,
                                          const nacos_inventory& found, steady_time started) {
  auto& x = *links.at(link_name);
  auto now = context->clock.steady();
  x.is_reading = false;
  auto pause = std::min(pause_factor * (now - started), inventory_interval_max);
  x.next_inventory = now + std::max(inventory_interval, pause);
  if (x.problem != found.problem && !found.problem.empty())
    logs::bridge.warn("bridge-refused {}: {}", link_name, found.problem);
  x.problem = found.problem;
  if (!found.problem.empty())
    return; // the names may be incomplete
  x.from_nacos.set_services(found.services, now);
  if (bridge_duty(*context).leads(link_name))
    add_namespaces(link_name, found.namespaces);
}

void service_bridge_state::compare(const std::string& link_name, link& x, steady_time now) {
  x.is_comparing = true;
  read_catalog(x.cluster, x.from_nacos.working_server(), all_namespaces(*context), post_to(self),
               [this, link_name, now, cluster = x.cluster](const nacos_catalog& found) {
                 auto i = links.find(link_name);
                 if (i != links.end() && i->second->cluster == cluster)
                   take_comparison(link_name, found, now);
               });
}

void service_bridge_state::take_comparison(const std::string& link_name, const nacos_catalog& found,
                                           steady_time started) {
  auto& x = *links.at(link_name);
  auto now = context->clock.steady();
  x.is_comparing = false;
  x.next_comparison = now + std::max(comparison_interval, pause_factor * (now - started));
  if (!found.problem.empty()) {
    x.problem = found.problem;
    return;
  }
  copy_settings(*context, found.services, link_name);
  x.instances_in_nacos = 0;
  for (auto& one : found.services)
    x.instances_in_nacos += one.hosts.size();
  auto suspected = compare_sides(*context, found.services);
  x.differences.clear();
  std::set_intersection(suspected.begin(), suspected.end(), x.suspected.begin(), x.suspected.end(),
                        std::back_inserter(x.differences));
  bool is_unsure = x.differences.size() != suspected.size(); // some may only be on their way
  if (is_unsure)
    x.next_comparison = now + difference_lasts;
  // A new bridge must not look complete while other nodes are still copying.
  if (!is_unsure || x.compared != never || !x.suspected.empty())
    x.compared = now;
  x.suspected = std::move(suspected);
}

/// Clients use the ids of namespaces, so they must be the same on both sides.
void service_bridge_state::add_namespaces(const std::string& link_name,
                                          const std::vector<namespace_record>& all) {
  for (auto& x : all)
    if (x.id != default_namespace && !context->naming.metadata.find_namespace(x.id))
      send_change(*context, {replicated::put_namespace{x, false}, "bridge " + link_name, nullptr});
}

// --- operators ---

void service_bridge_state::on(const accept_removals& msg) {
  auto i = links.find(msg.link);
  if (i == links.end())
    return complete(msg.answer, no_bridge(msg.link));
  i->second->from_nacos.accept_removals(context->clock.steady());
  complete(msg.answer, {ec::none, R"({"accepted":true})"});
}

void service_bridge_state::on(const describe_bridge& msg) {
  auto i = links.find(msg.link);
  if (i == links.end())
    return complete(msg.answer, no_bridge(msg.link));
  auto& x = *i->second;
  std::string problem;
  for (auto& each : {x.from_nacos.problem(), x.problem, x.to_nacos.problem()})
    if (problem.empty())
      problem = each;
  json_writer out;
  out.begin_object()
    .field("connected", x.from_nacos.is_connected())
    .field("server", x.settings.servers[x.from_nacos.working_server()])
    .field("problem", problem)
    .field("fromNacos", x.from_nacos.copies())
    .field("toNacos", x.to_nacos.published())
    .field("waitingLists", x.from_nacos.waiting())
    .field("waitingPublications", x.to_nacos.waiting())
    .field("delayMs", to_ms(x.to_nacos.delay(context->clock.steady())))
    .key("doubtfulRemovals")
    .begin_array();
  for (auto& doubt : x.from_nacos.doubtful_removals())
    out.begin_object()
      .field("service", doubt.service->full_name())
      .field("instances", doubt.instances)
      .field("why", to_string(doubt.why))
      .end_object();
  out.end_array().key("refused").begin_array();
  for (auto& [instance, refusal] : x.to_nacos.refused())
    out.begin_object().field("instance", instance).field("why", refusal.why).end_object();
  out.end_array().key("rejected").begin_array();
  for (auto& [service, instances] : x.from_nacos.rejected())
    for (auto& one : instances)
      out.string(service->full_name() + ' ' + one);
  out.end_array().key("comparison");
  write_comparison(out, x);
  complete(msg.answer, {ec::none, out.end_object().take()});
}

void service_bridge_state::write_comparison(json_writer& out, const link& x) const {
  if (x.compared == never) // another node compares the two sides, or this one has just started
    return (void)out.null();
  out.begin_object()
    .field("at", to_ms(context->clock.wall(x.compared)))
    .field("instancesInNacos", x.instances_in_nacos)
    .field("found", x.differences.size())
    .key("differences")
    .begin_array();
  for (std::size_t i = 0; i < std::min(x.differences.size(), differences_shown); ++i) {
    auto& one = x.differences[i];
    out.begin_object()
      .field("namespaceId", one.service->namespace_id)
      .field("service", one.service->grouped_name())
      .field("instance", one.instance)
      .field("what", one.what)
      .end_object();
  }
  out.end_array().end_object();
}

std::string service_bridge_state::summary() const {
  return std::to_string(links.size()) + " links to Nacos";
}

void service_bridge_state::details(json_writer& out) const {
  out.key("links").begin_array();
  for (auto& [link_name, x] : links)
    out.begin_object()
      .field("name", link_name)
      .field("connected", x->from_nacos.is_connected())
      .field("fromNacos", x->from_nacos.copies())
      .field("toNacos", x->to_nacos.published())
      .end_object();
  out.end_array();
}

service_bridge_actor::behavior_type
service_bridge(service_bridge_actor::stateful_pointer<service_bridge_state> self,
               node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
