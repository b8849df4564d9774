// The health of the whole cluster.
#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/shown_state.hpp"
#include "actors/cluster/warm_up.hpp"
#include "actors/limit_figures.hpp"
#include "config/version.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/peer_answers.hpp"
#include "http/metrics/certificates.hpp"
#include "http/metrics/disk_space.hpp"
#include "http/server/server_status.hpp"
#include "http/status/auth_differences.hpp"
#include "http/status/cluster_problems.hpp"

namespace nacre {

namespace {

void write(json_writer& out, const problem& x) {
  out.begin_object()
    .field("name", x.name)
    .field("severity", x.is_error ? "error" : "warning")
    .field("node", x.node)
    .field("what", x.what)
    .field("remedy", x.remedy)
    .end_object();
}

void write_member(json_writer& out, const http_call& c, const member& x,
                  const std::string& leader) {
  auto& node = c.context();
  auto now = node.clock.steady();
  auto build = x.address == c.own_address() ? own_build() : parse_build_name(x.release);
  out.begin_object()
    .field("address", x.address)
    .field("state", shown_state(node, x))
    .field("leader", x.address == leader)
    .field("version", build.version)
    .field("commit", build.commit);
  if (auto peer = node.cluster ? node.cluster->peers.find(x.address) : nullptr) {
    auto lasting = [&](steady_time since) { return since == never ? 0 : to_ms(now - since); };
    out.field("connected", x.link_open)
      .field("lagMs", lasting(peer->counters.pending_since))
      .field("differingForMs", lasting(peer->counters.differing_since));
  }
  out.end_object();
}

std::string leader_address(const http_call& c) {
  auto group = c.context().store.view.get();
  if (!group)
    return {};
  return group->leads_here ? c.own_address() : group->leader;
}

void write_members(json_writer& out, const http_call& c) {
  auto leader = leader_address(c);
  out.field("leader", leader).key("members").begin_array();
  auto& cluster = c.context().cluster;
  auto view = cluster ? cluster->now() : nullptr;
  for (auto& x : view ? view->members() : std::vector{member{c.own_address(), member_state::up}})
    write_member(out, c, x, leader);
  out.end_array();
}

void write_disk(json_writer& out, const node_context& node) {
  out.key("disk").begin_object().field("fails", node.store.fails.load());
  if (auto space = disk_space(node.options.data_dir))
    out.field("freeBytes", space->available).field("totalBytes", space->capacity);
  out.end_object();
}

void write_close_limits(json_writer& out, const node_context& node) {
  out.key("closeLimits").begin_array();
  for (auto& x : limits_of(node))
    if (x.is_close())
      out.begin_object()
        .field("name", x.name)
        .field("key", x.key)
        .field("use", x.use)
        .field("max", x.max)
        .end_object();
  out.end_array();
}

/// An object with all fields that don't depend on problems.
std::string status_figures(const http_call& c) {
  auto& node = c.context();
  json_writer out;
  out.begin_object()
    .field("ready", answers_clients(c))
    .field("self", c.own_address())
    .field("mode", node.cluster ? "cluster" : "standalone")
    .field("version", NACRE_VERSION)
    .field("commit", own_build().commit);
  write_members(out, c);
  out.field("services", node.naming.directory.listed())
    .field("instances", node.naming.instances.load())
    .field("unhealthyPersistentInstances", node.naming.unhealthy_persistent.load())
    .field("openRollouts", node.configs.table.open_rollouts())
    .field("grpcConnections", node.connections.table.size())
    .field("httpConnections", node.connections.http.load());
  if (auto left = warm_up_left(node); left > milliseconds(0))
    out.key("warmUp").begin_object().field("remainingMs", to_ms(left)).end_object();
  write_disk(out, node);
  write_close_limits(out, node);
  write_auth_settings(out, node);
  out.key("expiringCertificates").begin_array();
  for (auto& x : certificates_of(node))
    if (x.expires_soon(node.clock.wall()))
      out.begin_object().field("port", x.port).field("expiresAt", to_ms(x.expires_at)).end_object();
  return out.end_array().end_object().take();
}

std::string status_text(const std::vector<problem>& problems, std::string_view figures) {
  bool is_healthy = std::ranges::none_of(problems, [](auto& x) { return x.is_error; });
  json_writer out;
  out.begin_object().field("healthy", is_healthy).key("problems").begin_array();
  for (auto& x : problems)
    write(out, x);
  return out.end_array().take().append(",").append(figures.substr(1));
}

std::optional<reply> show_status(http_call& c) {
  auto problems = find_problems(c);
  auto figures = status_figures(c);
  bool leads_here = leader_address(c) == c.own_address();
  return merge_with_peers(c, [problems, figures, leads_here,
                              self = std::string(c.own_address())](const peer_answers& peers) {
    json_document own(figures);
    auto statuses = peers.answered;
    statuses.push_back({self, own.root()});
    auto all = with_problems_of_peers(problems, peers, leads_here);
    std::ranges::move(auth_differences(statuses), std::back_inserter(all));
    std::ranges::stable_partition(all, [](auto& x) { return x.is_error; });
    return status_text(all, figures);
  });
}

} // namespace

std::vector<api_call> status_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/nacre/admin/status", main_api, show_status, own, needs_login(reveals::nothing),
     cost::survey, "The health of the cluster, and what to do about problems"},
  };
}

} // namespace nacre
