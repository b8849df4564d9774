// Cluster members (Nacos `NacosClusterController`), and the generator of instance ids
// (`CoreOpsController`). A standalone node is its only member. Two paths are left out: `report`,
// because a Nacos node that gets a response would treat this node as a member that speaks its
// protocol, and `switch/lookup`, because members are configured.
#include "actors/cluster/cluster_context.hpp"
#include "http/api/api_topics.hpp"
#include "http/server/server_status.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// The members and their states, as seen by this node.
std::vector<member> members_of(const http_call& c) {
  if (auto& cluster = c.context().cluster)
    return cluster->now()->members();
  return {member{c.own_address(), member_state::up}};
}

/// When the member last sent something. Nothing if it never did.
std::optional<wall_time> refreshed_at(const http_call& c, const member& x) {
  if (x.address == c.own_address())
    return c.env.started;
  if (!x.last_heard)
    return std::nullopt;
  return c.context().clock.wall(*x.last_heard);
}

/// Nacos has several Raft groups. Shows the only group of nacre under each of their names.
void write_group(json_writer& out, const http_call& c) {
  auto group = c.context().store.view.get();
  if (!group || group->term == 0)
    return;
  auto leader = group->leads_here ? c.own_address() : group->leader;
  out.key("raftMetaData").begin_object().key("metaDataMap").begin_object();
  for (auto name : {"naming_persistent_service_v2", "naming_persistent_service",
                    "naming_instance_metadata", "naming_service_metadata"}) {
    out.key(name).begin_object().field("leader", leader).key("raftGroupMember").begin_array();
    for (auto& address : group->voters)
      out.string(address);
    if (group->voters.empty())
      out.string(c.own_address());
    out.end_array().field("term", group->term).end_object();
  }
  out.end_object().end_object();
}

void write_member(json_writer& out, const http_call& c, const member& x) {
  auto [host, port] = split_host_port(x.address).value_or(host_port{x.address});
  out.begin_object()
    .field("ip", host)
    .field("port", port)
    .field("state", to_string(x.state))
    .key("extendInfo")
    .begin_object();
  if (auto at = refreshed_at(c, x))
    out.field("lastRefreshTime", to_ms(*at));
  write_group(out, c); // in each entry, because Nacos' operator for Kubernetes compares them
  // Clients expect this key, but there is no such port.
  out.field("raftPort", "0")
    .field("readyToUpgrade", true)
    .field("supportGrayModel", true)
    .field("version", "2.5.1")
    .end_object()
    .field("address", x.address)
    .field("failAccessCnt", 0)
    .key("abilities")
    .raw(
      R"({"remoteAbility":{"supportRemoteConnection":true,"grpcReportEnabled":true},)"
      R"("configAbility":{"supportRemoteMetrics":false},"namingAbility":{"supportJraft":false}})")
    .field("grpcReportEnabled", true)
    .end_object();
}

std::optional<reply> show_self(http_call& c) {
  json_writer out;
  write_member(out, c, {c.own_address(), member_state::up});
  return c.value(out);
}

/// The members that match an address prefix and a state.
std::string nodes_json(const http_call& c, std::string_view address_prefix,
                       std::string_view state) {
  json_writer out;
  out.begin_array();
  for (auto& x : members_of(c))
    if (x.address.starts_with(address_prefix) && (state.empty() || state == to_string(x.state)))
      write_member(out, c, x);
  out.end_array();
  return out.take();
}

std::optional<reply> list_nodes_v1(http_call& c) {
  return c.value(nodes_json(c, c.optional("keyword"), ""));
}

std::optional<reply> list_nodes(http_call& c) {
  auto state = c.text("state", "");
  for (auto& x : state)
    x = static_cast<char>(std::toupper(static_cast<unsigned char>(x)));
  constexpr std::string_view states[] = {"", "STARTING", "UP", "SUSPICIOUS", "DOWN", "ISOLATION"};
  if (!std::ranges::contains(states, state))
    c.refuse(result_code::illegal_state, "Illegal state: " + std::string(c.optional("state")));
  return c.value(nodes_json(c, c.text("address", ""), state));
}

std::optional<reply> list_addresses(http_call& c) {
  json_writer out;
  out.begin_array();
  for (auto& x : members_of(c))
    out.string(x.address);
  out.end_array();
  return c.value(out);
}

/// Removed in Nacos 2.2.0, but Nacos' operator for Kubernetes still requests it.
std::optional<reply> list_servers(http_call& c) {
  bool healthy_only = equals_ignore_case(c.optional("healthy"), "true");
  return c.value(R"({"servers":)" + nodes_json(c, "", healthy_only ? "UP" : "") + '}');
}

std::optional<reply> show_node_status(http_call& c) {
  return c.value('"' + std::string(server_status(c).name) + '"');
}

/// Nacos switches the source of the member list at run time. Here, an option chooses it.
std::optional<reply> refuse_lookup(http_call& c) {
  c.refuse(result_code::server_error,
           "the source of the member list can't be changed at run time; set "
           "nacos.core.member.lookup.type and restart the node",
           501);
}

/// Takes an id, because an id contains the number of the worker.
std::optional<reply> show_ids(http_call& c) {
  auto& node = c.context();
  auto id = node.naming.instance_ids.next(node.clock.wall());
  json_writer out;
  out.begin_array()
    .begin_object()
    .field("resource", "naming-instance")
    .key("info")
    .begin_object()
    .field("currentId", id)
    .field("workerId", id >> 12 & 0x3FFu)
    .end_object()
    .end_object()
    .end_array();
  return c.value(out);
}

} // namespace

std::vector<api_call> member_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto cluster_v1 = needs_resource("/v1/core/cluster");
  constexpr auto cluster_v3 = needs_resource("/v3/admin/core/cluster");
  constexpr auto admin_v2 = needs_resource("nacos/admin");
  constexpr auto list = "Lists the members of the cluster";
  constexpr auto self = "Shows this node";
  constexpr auto status = "Shows the status of this node";
  constexpr auto ids = "Shows the generator of instance ids";
  return {
    {get, "/v1/core/cluster/nodes", main_api, list_nodes_v1, rest_result, cluster_v1, cost::small,
     list},
    {get, "/v2/core/cluster/node/list", main_api, list_nodes, result, admin_v2, cost::small, list},
    {get, "/v3/admin/core/cluster/node/list", admin_api, list_nodes, result, cluster_v3,
     cost::small, list},
    {get, "/v3/console/core/cluster/nodes", console_api, list_nodes_v1, result, cluster_v1,
     cost::small, list},
    {get, "/v1/ns/operator/servers", main_api, list_servers, naming_v1,
     needs_login(reveals::nothing), cost::small, list},
    {get, "/v1/ns/ops/servers", main_api, list_servers, naming_v1, needs_login(reveals::nothing),
     cost::small, list},
    {get, "/v1/core/cluster/simple/nodes", main_api, list_addresses, rest_result, cluster_v1,
     cost::small, "Lists the addresses of the members"},

    {get, "/v1/core/cluster/self", main_api, show_self, rest_result, cluster_v1, cost::small, self},
    {get, "/v2/core/cluster/node/self", main_api, show_self, result, admin_v2, cost::small, self},
    {get, "/v3/admin/core/cluster/node/self", admin_api, show_self, result, cluster_v3, cost::small,
     self},

    {get, "/v1/core/cluster/health", main_api, show_node_status, rest_result, cluster_v1,
     cost::small, status},
    {get, "/v2/core/cluster/node/self/health", main_api, show_node_status, result, admin_v2,
     cost::small, status},
    {get, "/v3/admin/core/cluster/node/self/health", admin_api, show_node_status, result,
     cluster_v3, cost::small, status},

    {put, "/v3/admin/core/cluster/lookup", admin_api, refuse_lookup, result, cluster_v3,
     cost::small, "Refuses to change the source of the member list, which an option chooses"},

    // Nacos answers with a `RestResult` in v2.
    {get, "/v2/core/ops/ids", main_api, show_ids, rest_result, admin_v2, cost::small, ids},
    {get, "/v3/admin/core/ops/ids", admin_api, show_ids, result,
     needs_resource("/v3/admin/core/ops"), cost::small, ids},
  };
}

} // namespace nacre
