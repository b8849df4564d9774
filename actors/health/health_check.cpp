#include "actors/health/health_check.hpp"

#include "actors/cluster/cluster_context.hpp"
#include "config/host_name.hpp"
#include "logging/logs.hpp"
#include "protocol/discovery/service_names.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// New targets get their first probe within this time, so that not all are probed at once.
constexpr milliseconds first_probe_within{2'000};
constexpr milliseconds takeover_within{4'000};

/// Probes that are due this soon are sent in one batch.
constexpr milliseconds batch_span{10};

/// While this node suspects a fault of its own, it asks another node to probe this many targets,
/// this often.
constexpr std::size_t second_opinion_targets = 3;
constexpr milliseconds second_opinion_interval{5'000};

const switch_domain::check_params& params_of(health_checker::kind type, const switch_domain& all) {
  return type == health_checker::kind::http    ? all.http_health
         : type == health_checker::kind::mysql ? all.mysql_health
                                               : all.tcp_health;
}

/// Empty if the name is not fit for a header.
std::string host_header_of(std::string name) {
  if (name.ends_with('.'))
    name.pop_back();
  return is_host_name(with_hyphens(name)) ? name : "";
}

} // namespace

void health_check_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  policy.emplace(context->options, context->own_ip);
  targets.emplace(context->run_id + self->id());
  auto& bounds = context->options.health;
  suspicion.emplace(bounds.suspicious_targets_min, bounds.suspicious_percent);
  if (auto store = context->store.raft.get(); store && is_restart(origin))
    self->send(store, resend_state{});
}

// --- targets ---

bool health_check_state::is_ours(const client_id& client) const {
  auto& cluster = context->cluster;
  return context->prober
         && (!cluster || cluster->now()->checkers().of(client.address()) == cluster->self);
}

void health_check_state::on(const instance_shown& msg) {
  auto known = targets->find({msg.service, msg.client});
  bool was_healthy = !known || known->second.is_healthy();
  auto& x = targets->put({msg.service, msg.client}, msg.cluster, msg.unhealthy_since_ms);
  context->naming.unhealthy_persistent = targets->unhealthy();
  auto& target = x.second;
  if (target.is_ours && target.last && target.is_healthy() != was_healthy)
    logs::health.info("instance-{} {} of {}: {}", target.is_healthy() ? "healthy" : "unhealthy",
                      msg.client.address(), msg.service->full_name(), target.last->why);
  if (known || !is_ours(msg.client))
    return;
  targets->take_over(x, context->clock.steady(), first_probe_within);
  arm();
}

void health_check_state::on(const instance_taken& msg) {
  targets->erase({msg.service, msg.client});
  context->naming.unhealthy_persistent = targets->unhealthy();
  show_unresolved();
}

void health_check_state::show_unresolved() {
  auto& all = targets->unresolved();
  auto first = all.begin();
  context->naming.unresolved.set(
    {all.size(), all.empty() ? "" : first->second.address() + " of " + first->first->full_name()});
}

void health_check_state::on(const cluster_changed& msg) {
  if (!msg.checkers_changed)
    return;
  for (auto& x : targets->all()) {
    bool now_ours = is_ours(x.first.second);
    if (now_ours && !x.second.is_ours)
      targets->take_over(x, context->clock.steady(), takeover_within);
    else if (!now_ours && x.second.is_ours)
      targets->let_go(x);
  }
  arm();
}

// --- probes ---

void health_check_state::arm() {
  show_unresolved(); // each step that can change them ends here
  if (auto next = targets->next_due(); next != never)
    timer.set(self, next, context->clock.steady(), batch_span);
}

void health_check_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  std::vector<probe_order> orders;
  auto own_nodes = nodes();
  auto until = context->clock.steady() + batch_span;
  while (auto x = targets->take_due(until)) {
    if (targets->start_refresh(*x, last_probe + 1))
      orders.push_back({++last_probe, x->first.second.ip.str(), 0, nullptr});
    complaint why;
    auto order = order_for(*x, own_nodes, why);
    if (order) {
      targets->start_probe(*x, order->number, !order->checker);
      orders.push_back(std::move(*order));
    } else {
      targets->postpone(*x, why.value_or(""), context->clock.steady());
    }
  }
  probe(std::move(orders));
  arm();
}

void health_check_state::count_check(health_checker::kind type) {
  auto& all = context->naming;
  if (type == health_checker::kind::tcp)
    ++all.tcp_checks;
  else if (type == health_checker::kind::http)
    ++all.http_checks;
  else if (type == health_checker::kind::mysql)
    ++all.mysql_checks;
}

void health_check_state::probe(std::vector<probe_order> orders) {
  if (orders.empty())
    return;
  for (auto& x : orders)
    if (x.checker)
      count_check(x.checker->type);
  auto me = caf::actor_cast<health_check_actor>(self);
  context->prober->probe(std::move(orders), [me](std::vector<probe_answer> answers) {
    caf::anon_send(me, targets_probed{std::move(answers)});
  });
}

bool health_check_state::is_enabled(const service_ref& service) const {
  auto switches = context->naming.metadata.switches();
  return switches->health_check_enabled
         || switches->health_check_white_list.contains(service->grouped_name());
}

/// An isolated node doesn't probe: it can't change the status of an instance, and failures may only
/// show that its own network is down.
bool health_check_state::is_isolated() const {
  return context->cluster && !context->cluster->now()->has_quorum_contact();
}

std::optional<probe_order> health_check_state::order_for(const entry& x,
                                                         const std::vector<std::string>& own_nodes,
                                                         complaint& why) {
  auto& [service, client] = x.first;
  auto address = x.second.resolved.empty() ? client.ip.str() : x.second.resolved;
  auto settings = context->naming.metadata.metadata(service->view());
  auto& cluster = cluster_of(settings, x.second.cluster);
  auto port = cluster.use_instance_port ? client.port : cluster.check_port;
  if (!is_enabled(service))
    why = "health checks are switched off";
  else if (is_isolated())
    why = "this node is isolated from the cluster";
  else if (cluster.checker.type == health_checker::kind::none)
    why = "its cluster has no health check";
  else if (context->options.health.resolve_names
           && (x.second.is_address_in_doubt || !target_policy::is_literal(address)))
    return probe_order{++last_probe, client.ip.str(), port, nullptr};
  else
    why = policy->refuses(address, port, own_nodes);
  if (why)
    return std::nullopt;
  probe_order order{
    ++last_probe, address, port, {settings, &cluster.checker}}; // lives as long as the settings
  if (!x.second.resolved.empty())
    order.host_name = host_header_of(client.ip.str());
  return order;
}

std::vector<std::string> health_check_state::nodes() const {
  std::vector<std::string> all;
  if (!context->cluster)
    return all;
  auto view = context->cluster->now(); // keeps the view alive if `membership` replaces it
  for (auto& x : view->members())
    all.push_back(x.address);
  return all;
}

void health_check_state::on(targets_probed& msg) {
  for (auto& answer : msg.answers) {
    if (targets->finish_refresh(answer))
      continue;
    if (auto x = targets->finish_probe(answer.number)) {
      if (x->second.is_resolving)
        set_address(*x, answer);
      else
        judge(*x, answer);
    } else if (auto request = requests.take(answer.number, answer)) {
      answer_peer(*request);
    }
  }
  arm();
}

void health_check_state::set_address(entry& x, probe_answer answer) {
  // A failing instance must not stay healthy for good by moving to an address that isn't probed.
  if (x.second.is_address_in_doubt && policy->refuses(answer.address, x.first.second.port, nodes()))
    answer.address.clear();
  targets->set_address(x, answer, context->clock.steady());
}

void health_check_state::judge(entry& x, const probe_answer& answer) {
  auto& service = x.first.first;
  auto settings = context->naming.metadata.metadata(service->view());
  auto type = cluster_of(settings, x.second.cluster).checker.type;
  auto switches = context->naming.metadata.switches();
  auto healthy = targets->judge(x, answer, switches->check_times, params_of(type, *switches),
                                context->clock.steady(), to_ms(context->clock.wall()));
  bool suspicious = (healthy == false || suspicion->has_mass_failure()) && suspects_local_fault();
  if (healthy && is_enabled(service) && !is_isolated() && (*healthy || !suspicious))
    propose_health(x, *healthy);
}

/// If the change is lost, the next result proposes it again.
void health_check_state::propose_health(const entry& x, bool healthy) {
  auto& [service, client] = x.first;
  send_change(*context, {replicated::set_health{replicated::name_of(*service), client.ip.str(),
                                                client.port, healthy},
                         {},
                         nullptr});
}

// --- second opinions ---

bool health_check_state::suspects_local_fault() {
  auto now = context->clock.steady();
  bool holds = suspicion->holds(targets->failing(), targets->watched(), now);
  if (!holds)
    context->naming.checks_refuted_at = never;
  if (suspicion->is_new())
    logs::health.warn("local-fault-suspected: {} of {} healthy targets fail their health checks at "
                      "once; keeping them healthy for a while",
                      targets->failing(), targets->watched());
  if (holds && now - asked_another >= second_opinion_interval)
    ask_another();
  return holds;
}

void health_check_state::ask_another() {
  asked_another = context->clock.steady();
  if (!context->cluster)
    return;
  auto peers = context->cluster->peers.all();
  std::erase_if(peers, [](auto& x) { return !x->open(); });
  if (peers.empty())
    return;
  std::vector<probe_target> wanted;
  for (auto x : targets->sample_failing(second_opinion_targets))
    wanted.push_back({x->first->namespace_id, x->first->group, x->first->name, x->second.ip.str(),
                      x->second.port});
  auto me = caf::actor_cast<health_check_actor>(self);
  caf::anon_send(peers[next_to_ask++ % peers.size()]->actor.get(),
                 ask_peer{make_opinion_survey(std::move(me), std::move(wanted))});
}

void health_check_state::on(const second_opinion& msg) {
  if (msg.well + msg.failed == 0 || !suspicion->is_suspicious())
    return;
  bool agrees = msg.failed > msg.well;
  logs::health.warn(
    "health-check-second-opinion from {}: {} of {} failing targets respond there, {}", msg.from,
    msg.well, msg.well + msg.failed,
    agrees ? "so all failing ones become unhealthy" : "so they stay healthy");
  auto now = context->clock.steady();
  if (agrees)
    suspicion->confirm();
  else
    suspicion->refute(now);
  context->naming.checks_refuted_at = agrees ? never : now;
}

/// Probes only instances that this node knows too, and only if its own policy allows it. So a peer
/// can't make it connect to other addresses.
void health_check_state::on(second_opinion_wanted& msg) {
  auto& query = msg.query;
  auto request = std::make_shared<opinion_requests::request>(
    opinion_requests::request{std::move(msg.from), {query.id}});
  std::vector<probe_order> orders;
  auto own_nodes = nodes();
  for (auto& x : query.targets) {
    auto known = targets->find({make_service_ref({x.namespace_id, x.group, x.service}),
                                {x.ip, x.port, client_kind::persistent}});
    complaint why;
    if (!known || requests.is_full() || !context->prober)
      continue;
    if (auto order = order_for(*known, own_nodes, why); order && order->checker) {
      requests.add(order->number, request);
      orders.push_back(std::move(*order));
    }
  }
  probe(std::move(orders));
}

void health_check_state::answer_peer(const opinion_requests::request& x) {
  if (auto peer = context->cluster->peers.find(x.from))
    context->cluster->send(*peer, x.findings);
}

// --- status ---

void health_check_state::write(json_writer& out, const entry& x) const {
  auto& [service, client] = x.first;
  auto& target = x.second;
  auto settings = context->naming.metadata.metadata(service->view());
  out.begin_object()
    .field("namespaceId", service->namespace_id)
    .field("service", service->grouped_name())
    .field("cluster", target.cluster)
    .field("instance", client.address())
    .field("type", to_string(cluster_of(settings, target.cluster).checker.type))
    .field("healthy", target.is_healthy());
  if (!target.is_healthy())
    out.field("unhealthySince", target.unhealthy_since_ms);
  if (context->cluster)
    out.field("owner", context->cluster->now()->checkers().of(client.address()));
  if (!target.resolved.empty())
    out.field("address", target.resolved);
  if (target.is_ours && !target.unprobed.empty())
    out.field("notProbed", target.unprobed);
  if (target.is_ours && target.last)
    out.field("lastResult", target.last->why)
      .field("lastProbe", target.last_ms)
      .field("tookMs", to_ms(target.last->took))
      .field("intervalMs", to_ms(target.interval));
  out.end_object();
}

void health_check_state::on(const describe_health& msg) {
  auto now = to_ms(context->clock.wall());
  json_writer out;
  out.begin_object();
  details(out);
  out.key("list").begin_array();
  std::size_t found = 0;
  for (auto& x : targets->all()) {
    auto& target = x.second;
    if ((msg.service && x.first.first != msg.service)
        || (!msg.namespace_id.empty() && x.first.first->namespace_id != msg.namespace_id)
        || !msg.rights.may_read(x.first.first->view()))
      continue;
    if (msg.dead_for
        && (target.is_healthy() || now - target.unhealthy_since_ms < to_ms(*msg.dead_for)))
      continue;
    if (found >= msg.offset && found < msg.offset + msg.limit)
      write(out, x);
    ++found;
  }
  out.end_array().field("found", found).end_object();
  complete(msg.answer, {ec::none, out.take()});
}

std::string health_check_state::summary() const {
  return "probing " + std::to_string(targets->ours()) + " of "
         + counted(targets->all().size(), "target") + ", " + std::to_string(targets->failing())
         + " failing" + (suspicion->is_suspicious() ? ", suspects a local fault" : "");
}

void health_check_state::details(json_writer& out) const {
  out.field("targets", targets->all().size())
    .field("ours", targets->ours())
    .field("healthy", targets->healthy())
    .field("failing", targets->failing())
    .field("underWay", targets->under_way())
    .field("suspectsItself", suspicion->is_suspicious());
}

health_check_actor::behavior_type
health_check(health_check_actor::stateful_pointer<health_check_state> self,
             node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
