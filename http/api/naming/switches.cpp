// Switches and metrics in /v1, /v2 and /v3 (Nacos `OperatorController`).
#include <ctime>

#include "actors/cluster/cluster_report.hpp"
#include "config/config_error.hpp"
#include "config/parse_boolean.hpp"
#include "config/usable_memory.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/spring_parameters.hpp"
#include "http/metrics/machine_load.hpp"
#include "http/server/server_status.hpp"
#include "logging/logs.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// One-minute load of the machine, use of one core since the start, and the used share of the
/// memory that the process may use.
struct machine_use {
  double load = 0;
  double cpu = 0;
  double memory = 0;
};

machine_use measure(wall_time started, wall_time now) {
  machine_use use;
  use.load = load_average();
  auto cpu_ms = static_cast<double>(std::clock()) * 1000.0 / CLOCKS_PER_SEC;
  use.cpu = cpu_ms / static_cast<double>(std::max<std::int64_t>(to_ms(now - started), 1));
  use.memory = static_cast<double>(resident_memory()) / static_cast<double>(usable_memory());
  return use;
}

void write_counts(json_writer& out, const http_call& c) {
  auto& naming = c.context().naming;
  auto connections = static_cast<std::int64_t>(c.context().connections.table.size());
  auto instances = naming.instances.load();
  auto rows = naming.clients.load();
  auto persistent = naming.persistent_clients.load();
  auto elsewhere = count_elsewhere(c.context().cluster.get());
  out.field("serviceCount", naming.directory.listed())
    .field("instanceCount", instances)
    .field("subscribeCount", c.context().push.subscribers.load());
  if (c.speaks != dialect::result)
    out.field("responsibleInstanceCount", instances - elsewhere.instances);
  out.field("clientCount", rows + connections)
    .field("connectionBasedClientCount", connections + elsewhere.connections)
    .field("ephemeralIpPortClientCount", rows - persistent - elsewhere.connections)
    .field("persistentIpPortClientCount", persistent)
    .field("responsibleClientCount",
           rows + connections - elsewhere.connections - elsewhere.beating_clients);
}

/// Clients that ask whether the node is healthy want only its status. In v1, Nacos takes every
/// value but `true` for false.
/// Counting clients takes long, because it includes those of other nodes.
bool counts_clients(const http_call& c) {
  return c.speaks == dialect::result
           ? parse_boolean(c.optional("onlyStatus")) == false
           : !equals_ignore_case(c.optional("onlyStatus", "true"), "true");
}

std::optional<reply> show_naming_metrics(http_call& c) {
  json_writer out;
  out.begin_object().field("status", server_status(c).name);
  if (counts_clients(c)) {
    write_counts(out, c);
    if (!c.row->is_v3()) {
      auto use = measure(c.env.started, c.context().clock.wall());
      out.field("cpu", use.cpu).field("load", use.load).field("mem", use.memory);
    }
  }
  out.end_object();
  return c.value(out);
}

std::optional<reply> show_switches(http_call& c) {
  json_writer out;
  write(out, *c.switches(), c.row->is_v3() ? switch_names::v3 : switch_names::v2);
  return c.value(out);
}

std::optional<reply> change_switch(http_call& c) {
  auto entry = c.text("entry");
  auto value = c.text("value");
  // Sets it on this node only, until a switch changes on all nodes. A typo in this parameter must
  // not change the other nodes.
  bool here_only = c.speaks == dialect::result ? c.flag("debug", false) : spring_flag(c, "debug");
  auto& node = c.context();
  logs::clients.info("switch-set {}", printable(shortened(entry, 64)));
  if (!here_only)
    return c.change(replicated::set_switch{std::move(entry), std::move(value)});
  caf::anon_send(node.store.publisher.get(),
                 set_local_switch{std::move(entry), std::move(value), c.later_done()});
  return std::nullopt;
}

std::optional<reply> show_pushes(http_call& c) {
  auto& push = c.context().push;
  auto acked = push.acked.load();
  auto failed = push.failed.load();
  auto total = acked + failed;
  bool reset = spring_flag(c, "reset");
  json_writer out;
  out.begin_object()
    .field("succeed", acked)
    .field("total", total)
    .field("ratio", total == 0 ? 0.0 : static_cast<double>(acked) / static_cast<double>(total));
  if (spring_flag(c, "detail"))
    out.key("detail")
      .begin_object()
      .field("avgPushCost",
             acked == 0 ? -1 : push.cost_ms_total.load() / static_cast<std::int64_t>(acked))
      .field("maxPushCost", push.cost_ms_max.load())
      .end_object();
  out.field("reset", reset).end_object();
  if (reset) {
    push.acked = 0;
    push.failed = 0;
    push.cost_ms_total = 0;
    push.cost_ms_max = -1;
  }
  return c.value(out);
}

/// A standalone node is responsible for every client.
std::optional<reply> show_responsible(http_call& c) {
  auto address = c.text("ip") + ':';
  address += c.speaks == dialect::result ? std::to_string(c.number("port")) : c.text("port");
  auto& cluster = c.context().cluster;
  json_writer out;
  out.begin_object()
    .field("responsibleServer",
           cluster ? std::string(cluster->now()->ring().of(address)) : c.own_address())
    .end_object();
  return c.value(out);
}

} // namespace

std::vector<api_call> switch_calls() {
  using enum http_method;
  using enum api_style;
  constexpr auto switches = needs_resource("naming/switches");
  constexpr auto admin = needs_resource("/v3/admin/ns/ops");
  constexpr auto clients = needs_resource("/v3/admin/ns/client");
  constexpr auto show = "Shows the switches";
  constexpr auto change = "Changes a switch";
  constexpr auto metrics = "Shows the status of the node, and the numbers of services and clients";
  constexpr auto pushes = "Shows how many pushes clients have acknowledged";
  constexpr auto responsible = "Shows which node is responsible for a client";
  // The style `result` instead of `naming` also serves these calls while the node starts. Health
  // checks of containers use the metrics, so they need no login.
  return {
    {get, "/v1/ns/operator/switches", main_api, show_switches, naming_v1,
     needs_login(reveals::nothing), cost::small, show},
    {get, "/v1/ns/ops/switches", main_api, show_switches, naming_v1, needs_login(reveals::nothing),
     cost::small, show},
    {get, "/v2/ns/operator/switches", main_api, show_switches, result,
     needs_login(reveals::nothing), cost::small, show},
    {get, "/v2/ns/ops/switches", main_api, show_switches, result, needs_login(reveals::nothing),
     cost::small, show},
    {get, "/v3/admin/ns/ops/switches", admin_api, show_switches, result, admin, cost::small, show},

    {put, "/v1/ns/operator/switches", main_api, change_switch, naming_v1, switches, cost::small,
     change},
    {put, "/v1/ns/ops/switches", main_api, change_switch, naming_v1, switches, cost::small, change},
    {put, "/v2/ns/operator/switches", main_api, change_switch, result, switches, cost::small,
     change},
    {put, "/v2/ns/ops/switches", main_api, change_switch, result, switches, cost::small, change},
    {put, "/v3/admin/ns/ops/switches", admin_api, change_switch, result, admin, cost::small,
     change},

    {get, "/v1/ns/operator/metrics", main_api, show_naming_metrics, naming_v1, open_to_all,
     cost::scan_if<counts_clients>, metrics},
    {get, "/v1/ns/ops/metrics", main_api, show_naming_metrics, naming_v1, open_to_all,
     cost::scan_if<counts_clients>, metrics},
    {get, "/v2/ns/operator/metrics", main_api, show_naming_metrics, result, open_to_all,
     cost::scan_if<counts_clients>, metrics},
    {get, "/v2/ns/ops/metrics", main_api, show_naming_metrics, result, open_to_all,
     cost::scan_if<counts_clients>, metrics},
    {get, "/v3/admin/ns/ops/metrics", admin_api, show_naming_metrics, result, admin,
     cost::scan_if<counts_clients>, metrics},

    {get, "/v1/ns/operator/push/state", main_api, show_pushes, naming_v1,
     needs_login(reveals::nothing), cost::small, pushes},
    {get, "/v1/ns/ops/push/state", main_api, show_pushes, naming_v1, needs_login(reveals::nothing),
     cost::small, pushes},

    {get, "/v1/ns/operator/distro/client", main_api, show_responsible, naming_v1,
     needs_login(reveals::nothing), cost::small, responsible},
    {get, "/v1/ns/ops/distro/client", main_api, show_responsible, naming_v1,
     needs_login(reveals::nothing), cost::small, responsible},
    {get, "/v3/admin/ns/client/distro", admin_api, show_responsible, result, clients, cost::small,
     responsible},
  };
}

} // namespace nacre
