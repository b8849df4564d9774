// The gRPC clients of this node and the number on each other node: nacre's own calls, and those of
// Nacos (`ServerLoaderController`).
#include <algorithm>
#include <cmath>

#include "actors/cluster/cluster_context.hpp"
#include "actors/connections/connection_balancer.hpp"
#include "http/api/admin_call.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/cluster/connection_list.hpp"
#include "http/metrics/machine_load.hpp"
#include "http/server/web_pages.hpp"
#include "protocol/nacos/model_json.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// `to` is the address of a member. Without it, the node with the fewest clients is chosen.
std::optional<reply> move_connection(http_call& c) {
  auto& node = c.context();
  auto client = node.connections.table.find(c.required("id"));
  if (!client || client->moved)
    return report_or_error({ec::no_such_actor, "this node has no connection with this id"});
  auto others = nodes_for_clients(node);
  if (others.empty())
    return report_or_error({ec::illegal_value, "no other node is ready to take the client"});
  std::string to(c.optional("to"));
  if (to.empty())
    to = client_shares(0, others).next()->address;
  if (std::ranges::none_of(others, [&](auto& x) { return x.address == to; }))
    return report_or_error({ec::illegal_value, "'to' must be another node that is ready"});
  caf::anon_send(client->actor.get(), request_to_move(node, *client, to));
  return json_reply(R"({"done":true})");
}

std::optional<reply> rebalance(http_call& c) {
  rebalance_cluster(c.context(), 0);
  return json_reply(R"({"done":true})");
}

// --- Nacos: connections of this node ---

std::optional<reply> list_connections(http_call& c) {
  json_writer out;
  out.begin_object();
  c.context().connections.table.for_each([&](const connection_ptr& x) {
    auto& info = x->info;
    out.key(info.id)
      .begin_object()
      .key("metaInfo")
      .begin_object()
      .field("connectType", "GRPC")
      .field("clientIp", info.client_ip)
      .field("remoteIp", info.remote_ip)
      .field("version", info.client_version)
      .field("connectionId", info.id)
      .field("createTime", to_ms(info.connected_at))
      .field("lastActiveTime", to_ms(c.context().clock.wall(x->active)))
      .field("appName", info.app)
      .field("tenant", info.tenant)
      .key("labels");
    write(out, info.labels);
    out.end_object().end_object();
  });
  out.end_object();
  return c.value(out);
}

/// v2 moves clients with GET, which the router allows to pages of other origins.
void check_page(const http_call& c) {
  if (auto refused = refuse_foreign_page(c.request, c.context().options.http.allowed_origins))
    throw refusal{std::move(*refused)};
}

reply moved(const http_call& c, std::string_view text_v2) {
  return c.row->is_v3() ? c.value("null") : text_reply(text_v2);
}

/// Reads the optional `redirectAddress=ip:port`.
reset_connection read_redirect(const http_call& c) {
  auto address = c.text("redirectAddress", "");
  if (address.empty())
    return {};
  auto to = split_host_port(address);
  if (!to)
    c.refuse(result_code::parameter_validate_error, "redirectAddress must be ip:port");
  return {std::string(to->host), std::to_string(to->port)};
}

std::optional<reply> reload_client(http_call& c) {
  check_page(c);
  auto redirect = read_redirect(c);
  if (auto x = c.context().connections.table.find(c.text("connectionId")))
    caf::anon_send(x->actor.get(), std::move(redirect));
  return moved(c, "success");
}

/// Keeps `count` connections and makes the other clients reconnect.
std::optional<reply> reload_current(http_call& c) {
  check_page(c);
  auto redirect = read_redirect(c);
  auto keep = static_cast<std::size_t>(std::max(c.number("count"), 0));
  auto all = c.context().connections.table.all();
  for (std::size_t i = std::min(keep, all.size()); i < all.size(); ++i)
    caf::anon_send(all[i]->actor.get(), redirect);
  return moved(c, "success");
}

/// Moves clients away from nodes that exceed the average by more than `loaderFactor`.
std::optional<reply> smart_reload(http_call& c) {
  check_page(c);
  auto factor = c.decimal("loaderFactor", 0.1);
  if (!(factor >= 0 && factor <= 1))
    c.refuse(result_code::parameter_validate_error, "loaderFactor must be a number from 0 to 1");
  rebalance_cluster(c.context(), static_cast<std::uint32_t>(std::lround(factor * 100)));
  return moved(c, "Ok");
}

// --- Nacos: the whole cluster ---

/// This node and all others that have reported their clients.
std::vector<node_load> reported_loads(const http_call& c) {
  auto loads = loads_of_others(c.context());
  std::erase_if(loads, [](auto& x) { return !x.clients; });
  loads.push_back({c.own_address(), 0, c.context().connections.table.size(), true});
  std::ranges::sort(loads, [](auto& a, auto& b) { return a.address < b.address; });
  return loads;
}

/// Nacos sends these numbers as texts. Other nodes don't report them.
void write_machine(json_writer& out, const http_call& c, const node_load& x) {
  if (x.address != c.own_address())
    return;
  out.field("load", std::to_string(load_average()));
  out.field("cpu", std::to_string(machine_cpu_use(c.context().clock.steady())));
}

/// In v2, the numbers are texts in an object.
void write_load(json_writer& out, const http_call& c, const node_load& x) {
  out.begin_object().field("address", x.address);
  if (c.row->is_v3()) {
    out.field("sdkConCount", *x.clients).field("conCount", *x.clients);
    write_machine(out, c, x);
  } else {
    auto clients = std::to_string(*x.clients);
    out.key("metric").begin_object().field("conCount", clients).field("sdkConCount", clients);
    write_machine(out, c, x);
    out.end_object();
  }
  out.end_object();
}

std::optional<reply> show_loads(http_call& c) {
  auto loads = reported_loads(c);
  auto& cluster = c.context().cluster;
  auto members = cluster ? cluster->now()->members().size() : 1;
  std::size_t total = 0, most = 0, least = SIZE_MAX;
  json_writer out;
  out.begin_object().key("detail").begin_array();
  for (auto& x : loads) {
    total += *x.clients;
    most = std::max(most, *x.clients);
    least = std::min(least, *x.clients);
    write_load(out, c, x);
  }
  auto average = total / loads.size();
  out.end_array()
    .field("memberCount", members)
    .field("metricsCount", loads.size())
    .field("completed", loads.size() == members)
    .field("max", most)
    .field("min", least)
    .field("avg", average)
    .field("threshold", std::to_string(static_cast<double>(average) * 1.1))
    .field("total", total)
    .end_object();
  return c.value(out);
}

} // namespace

std::vector<api_call> connection_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto loader_v2 = needs_resource("/v2/core/loader");
  constexpr auto loader_v3 = needs_resource("/v3/admin/core/loader");
  constexpr call_details changes{.direct = true};
  constexpr auto list = "Lists the gRPC clients of this node";
  constexpr auto loads = "Shows how many gRPC clients each node has";
  constexpr auto move = "Makes one client reconnect";
  constexpr auto keep = "Keeps some clients, and makes the others reconnect";
  constexpr auto spread = "Moves clients from nodes that have more than their share";
  return {
    {get, "/nacre/admin/connections", main_api, show_connections, own, needs_admin, cost::report,
     "The gRPC clients of this node, and how many each node has. With ip, also their services"},
    {get, "/nacre/admin/connections/groups", main_api, show_connection_groups, own, needs_admin,
     cost::scan, "The gRPC clients of this node by application and version",
     call_details{.join = join_connection_groups}},
    {post, "/nacre/admin/connections/move", main_api, move_connection, own, needs_admin,
     cost::small, "Moves one client to another node"},
    {post, "/nacre/admin/connections/rebalance", main_api, rebalance, own, needs_admin, cost::small,
     "Spreads the clients evenly over the nodes"},

    // `v1`, because v2 returns these values without a result object.
    {get, "/v2/core/loader/current", main_api, list_connections, v1, loader_v2, cost::scan, list},
    {get, "/v3/admin/core/loader/current", admin_api, list_connections, result, loader_v3,
     cost::scan, list},
    {get, "/v2/core/loader/cluster", main_api, show_loads, v1, loader_v2, cost::small, loads},
    {get, "/v3/admin/core/loader/cluster", admin_api, show_loads, result, loader_v3, cost::small,
     loads},

    {get, "/v2/core/loader/reloadClient", main_api, reload_client, result, needs_admin, cost::small,
     move, changes},
    {post, "/v3/admin/core/loader/reloadClient", admin_api, reload_client, result, loader_v3,
     cost::small, move},
    {get, "/v2/core/loader/reloadCurrent", main_api, reload_current, result, needs_admin,
     cost::small, keep, changes},
    {post, "/v3/admin/core/loader/reloadCurrent", admin_api, reload_current, result, loader_v3,
     cost::small, keep},
    {get, "/v2/core/loader/smartReloadCluster", main_api, smart_reload, result, needs_admin,
     cost::small, spread, changes},
    {post, "/v3/admin/core/loader/smartReloadCluster", admin_api, smart_reload, result, loader_v3,
     cost::small, spread},
  };
}

} // namespace nacre
