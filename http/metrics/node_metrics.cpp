#include <utility>

#include <caf/all.hpp>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/member_clocks.hpp"
#include "actors/cluster/shown_state.hpp"
#include "actors/limit_figures.hpp"
#include "actors/switched_apis.hpp"
#include "config/version.hpp"
#include "http/metrics/certificates.hpp"
#include "http/metrics/disk_space.hpp"
#include "http/metrics/metric_families.hpp"
#include "http/metrics/service_outages.hpp"
#include "http/server/server_status.hpp"

namespace nacre {

namespace {

template <class T>
double number(T x) {
  return static_cast<double>(x);
}

/// Members, and how far they are behind this node. A standalone node has none.
void add_member_metrics(metric_families& out, const node_context& node, steady_time now) {
  auto& cluster = *node.cluster;
  std::vector<sample> states;
  std::vector<sample> lags;
  std::vector<sample> refusals;
  std::vector<sample> drained;
  auto view = cluster.now();
  for (auto& x : view->members()) {
    for (auto state : {member_state::up, member_state::suspicious, member_state::down})
      states.push_back({{{"member", x.address}, {"state", std::string(to_string(state))}},
                        x.state == state ? 1.0 : 0.0});
    drained.push_back({{{"member", x.address}}, is_drained(node, x) ? 1.0 : 0.0});
    if (x.address != view->self())
      for (auto& [reason, end] :
           {std::pair("secret", link_end::unproved), std::pair("removed", link_end::not_a_member),
            std::pair("release", link_end::too_old)})
        refusals.push_back({{{"member", x.address}, {"reason", reason}},
                            x.refuses_us() && x.dial_end == end ? 1.0 : 0.0});
    if (auto peer = cluster.peers.find(x.address)) {
      auto since = peer->counters.pending_since.load();
      auto lag = since == never ? milliseconds(0) : now - since;
      lags.push_back({{{"member", x.address}}, number(to_ms(lag)) / 1e3});
    }
  }
  out.push_back(gauges("nacre_member_state", "1 for the present state of each member", states));
  out.push_back(gauges("nacre_member_drained",
                       "1 if an operator has taken the member out of service", drained));
  out.push_back(
    gauges("nacre_replication_lag_seconds",
           "How long the oldest change has been waiting for the confirmation of a member", lags));
  out.push_back(gauges("nacre_member_refuses",
                       "1 if a member refuses this node: they have different secrets, or the node "
                       "was removed from the member list",
                       refusals));
  auto clock_error = own_clock_error(node.clock, *view).value_or(milliseconds(0));
  out.push_back(
    gauges("nacre_clock_offset_seconds",
           "How far the node's clock is ahead of the others, or 0 if it agrees with most",
           {{{}, number(to_ms(clock_error)) / 1e3}}));
}

void add_client_versions(metric_families& out, const connection_table& connections) {
  std::vector<sample> rows;
  auto clients = connections.clients();
  for (auto& x : clients.versions.rows())
    if (x.clients > 0 || &x == &clients.versions.rows().back())
      rows.push_back({{{"version", x.version}}, number(x.clients)});
  out.push_back(gauges("nacre_grpc_connections", "Connected gRPC clients by version", rows));
}

void add_pushes(metric_families& out, const duration_counter& times) {
  out.push_back({"nacre_push_seconds",
                 "Time from a change until a subscriber has confirmed it",
                 prometheus::MetricType::Histogram,
                 {histogram_of(times)}});
}

/// Asks the actors too. The next request shows their answers, so that this one doesn't wait.
void add_actors(metric_families& out, const node_context& node, steady_time now) {
  std::vector<sample> lengths;
  std::vector<sample> delays;
  for (auto& [actor, x] : node.work.loads.all(now)) {
    lengths.push_back({{{"actor", actor}}, number(x.mailbox_length)});
    delays.push_back({{{"actor", actor}}, number(to_ms(x.delay)) / 1e3});
  }
  caf::anon_send(node.work.inspector.get(), measure_actors{});
  out.push_back(gauges("nacre_actor_mailbox_length", "Messages that wait for an actor", lengths));
  out.push_back(gauges("nacre_actor_delay_seconds", "How long messages wait for an actor", delays));
  out.push_back(counters("nacre_actor_restarts_total", "Restarts of failed actors",
                         {{{}, number(node.runtime.restarts.load())}}));
}

void add_certificates(metric_families& out, const node_context& node) {
  std::vector<sample> rows;
  for (auto& x : certificates_of(node))
    rows.push_back({{{"port", std::string(x.port)}}, number(to_ms(x.expires_at) / 1'000)});
  if (!rows.empty())
    out.push_back(gauges("nacre_certificate_expiry_timestamp_seconds",
                         "When the certificate of a port expires", rows));
  if (auto& x = node.connections.cluster_port.certificate; x.expires_s != 0)
    out.push_back(gauges("nacre_certificate_invalid",
                         "1 if other nodes would reject the certificate of this node",
                         {{{}, x.rejection() ? 1.0 : 0.0}}));
}

void add_group(metric_families& out, const node_context& node) {
  auto view = node.store.view.get();
  auto group = view ? *view : store_view{};
  out.push_back(gauges("nacre_raft_has_leader", "1 if the node knows the leader of the Raft group",
                       {{{}, group.leads_here || !group.leader.empty() ? 1.0 : 0.0}}));
  out.push_back(gauges("nacre_raft_is_leader", "1 if the node is the leader",
                       {{{}, group.leads_here ? 1.0 : 0.0}}));
  out.push_back(
    gauges("nacre_store_voters", "Voters of the Raft group", {{{}, number(group.voter_count)}}));
  out.push_back(gauges("nacre_store_voters_expected", "Voters that the member list promises",
                       {{{}, number(group.expected_voters)}}));
  out.push_back(gauges("nacre_config_contents_missing",
                       "Current contents of configurations that the node lacks",
                       {{{}, number(group.missing_contents)}}));
}

void add_logins(metric_families& out, const node_context& node) {
  out.push_back(counters("nacre_registrations_refused_total",
                         "Registrations and heartbeats without a valid login or permission",
                         {{{}, number(node.access.refused_registrations.total.load())}}));
  out.push_back(counters("nacre_reads_refused_total",
                         "Queries, subscriptions and listeners without a valid login or permission",
                         {{{}, number(node.access.refused_reads.total.load())}}));
  // With the group, an alert only compares the nodes of one cluster.
  auto store = node.store.view.get();
  std::vector<sample> rows;
  if (store && store->voter_count > 0)
    for (auto& api : switched_apis)
      rows.push_back({{{"api", api.name}, {"raft_group", std::to_string(store->group)}},
                      requires_login(node, api.scope) ? 1.0 : 0.0});
  out.push_back(gauges("nacre_login_required", "1 if the API needs a login on all ports", rows));
}

void add_disk(metric_families& out, const node_context& node) {
  out.push_back(gauges("nacre_store_fails", "1 if the node can't write to its disk",
                       {{{}, node.store.fails ? 1.0 : 0.0}}));
  auto space = disk_space(node.options.data_dir);
  if (!space)
    return;
  out.push_back(gauges("nacre_disk_free_bytes", "Free space for the data folder",
                       {{{}, number(space->available)}}));
  out.push_back(gauges("nacre_disk_size_bytes", "Size of the file system of the data folder",
                       {{{}, number(space->capacity)}}));
}

void add_refusals(metric_families& out, const node_context& node) {
  std::vector<sample> rows;
  for (auto& x : limits_of(node))
    if (x.refused)
      rows.push_back({{{"limit", std::string(x.metric)}}, number(*x.refused)});
  out.push_back(
    counters("nacre_refused_total", "Requests and connections refused at a limit", rows));
}

void add_syntax_findings(metric_families& out, const config_part& configs) {
  const auto& x = configs.syntax;
  out.push_back(counters("nacre_config_syntax_findings_total",
                         "Publishes whose content was broken, or could not be checked",
                         {{{{"result", "accepted"}}, number(x.accepted.load())},
                          {{{"result", "refused"}}, number(x.refused.load())},
                          {{{"result", "unchecked"}}, number(x.unchecked.load())}}));
}

} // namespace

void add_node_metrics(metric_families& out, const http_call& c) {
  auto& node = c.context();
  auto now = node.clock.steady();
  auto build = own_build();
  out.push_back(gauges("nacre_info", "The version of the node, and the commit of its source",
                       {{{{"version", build.version}, {"commit", build.commit}}, 1}}));
  auto why = why_unready(node);
  bool is_ready = answers_clients(c) && (why == obstacle::none || why == obstacle::drained);
  out.push_back(
    gauges("nacre_ready", "1 if the node is ready, or drained", {{{}, is_ready ? 1.0 : 0.0}}));
  auto ignored = node.ignores_members.get();
  out.push_back(gauges("nacre_members_ignored",
                       "1 if the node runs alone although members are configured",
                       {{{}, ignored && ignored->is_error ? 1.0 : 0.0}}));
  if (auto& access = node.options.access; access.has_company_login())
    out.push_back(
      gauges("nacre_login_provider_up", "1 if the node can use its LDAP server or OIDC provider",
             {{{{"type", access.type}}, node.access.provider_problem.get().empty() ? 1.0 : 0.0}}));
  add_logins(out, node);
  add_group(out, node);
  add_disk(out, node);
  auto& memory = node.memory.all;
  out.push_back(gauges("nacre_memory_limit_used_ratio", "Used share of the memory limit",
                       {{{}, number(memory.used().load()) / number(memory.max())}}));
  out.push_back(gauges("nacre_http_connections", "Open HTTP connections",
                       {{{}, number(node.connections.http.load())}}));
  auto unhealthy = node.naming.unhealthy_instances.load();
  out.push_back(gauges("nacre_instances", "Registered instances",
                       {{{{"healthy", "true"}}, number(node.naming.instances.load() - unhealthy)},
                        {{{"healthy", "false"}}, number(unhealthy)}}));
  out.push_back(gauges("nacre_services_unavailable",
                       "Services with subscribers on this node that have lost all usable instances",
                       {{{}, number(count_outages(node))}}));
  add_client_versions(out, node.connections.table);
  add_pushes(out, node.push.times);
  add_actors(out, node, now);
  add_certificates(out, node);
  add_refusals(out, node);
  add_syntax_findings(out, node.configs);
  if (node.cluster)
    add_member_metrics(out, node, now);
  add_bridge_metrics(out, node.bridges);
  add_discovery_metrics(out, node);
  add_site_metrics(out, node);
}

} // namespace nacre
