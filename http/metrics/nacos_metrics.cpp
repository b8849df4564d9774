#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <utility>

#include "actors/cluster/cluster_context.hpp"
#include "config/usable_cores.hpp"
#include "config/usable_memory.hpp"
#include "http/metrics/machine_load.hpp"
#include "http/metrics/metric_families.hpp"

namespace nacre {

namespace {

double number(std::int64_t x) { return static_cast<double>(x); }

/// Requests that do the same over HTTP and gRPC.
struct request_kind {
  http_method method;
  std::array<std::string_view, 3> paths;
  std::string_view rpc_type;
};

constexpr request_kind queries{http_method::get,
                               {"/v1/cs/configs", "/v2/cs/config", "/v3/client/cs/config"},
                               "ConfigQueryRequest"};
constexpr request_kind publications{http_method::post,
                                    {"/v1/cs/configs", "/v2/cs/config", "/v3/admin/cs/config"},
                                    "ConfigPublishRequest"};

/// How many requests there were, and how long they took.
struct request_totals {
  std::uint64_t count = 0;
  double sum_s = 0;
  double recent_max_s = 0;

  void add(const duration_counter& x, steady_time now) {
    for (auto n : x.counts())
      count += n;
    sum_s += std::chrono::duration<double>(x.sum()).count();
    recent_max_s = std::max(recent_max_s, std::chrono::duration<double>(x.recent_max(now)).count());
  }
};

request_totals totals_of(const request_times* times, const request_kind& wanted, steady_time now) {
  request_totals all;
  if (!times)
    return all;
  times->http.for_each([&](std::string_view path, std::uint32_t result, const duration_counter& x) {
    if (result >> 16 == static_cast<std::uint32_t>(wanted.method)
        && std::ranges::contains(wanted.paths, path))
      all.add(x, now);
  });
  times->rpc.for_each([&](std::string_view type, std::uint32_t, const duration_counter& x) {
    if (type == wanted.rpc_type)
      all.add(x, now);
  });
  return all;
}

std::size_t threads() {
  std::error_code failed;
  std::filesystem::directory_iterator begin("/proc/self/task", failed);
  return failed ? 0 : static_cast<std::size_t>(std::distance(begin, {}));
}

/// Series about events that nacre doesn't have. Without them, dashboards would show "no data", and
/// alerts would report it.
void add_zeros(metric_families& out) {
  std::vector<duration_sample> pauses;
  for (auto action : {"end of major GC", "end of minor GC"})
    pauses.push_back({{{"action", action}, {"cause", "None"}}});
  out.push_back(
    summaries("jvm_gc_pause_seconds", "Always 0: nacre has no garbage collector", pauses));
  std::vector<sample> exceptions;
  for (auto name : {"illegalArgument", "nacos", "configNotify", "unhealth", "db"})
    exceptions.push_back({{{"module", "config"}, {"name", name}}, 0});
  for (auto name : {"disk", "leaderSendBeatFailed"})
    exceptions.push_back({{{"module", "naming"}, {"name", name}}, 0});
  out.push_back(counters("nacos_exception_total", "Always 0. See nacre_store_fails and nacre_ready",
                         exceptions));
  auto core = [](const char* name) {
    return duration_sample{{{"module", "core"}, {"name", name}}};
  };
  out.push_back(summaries("nacos_monitor_summary", "Always 0: nacre has its own Raft",
                          {core("raft_read_index_failed"), core("raft_read_from_leader")}));
  out.push_back(summaries("nacos_monitor_summary_seconds", "Always 0: nacre has its own Raft",
                          {core("raft_apply_log_timer"), core("raft_apply_read_timer")}));
}

void add_naming_monitor(std::vector<sample>& out, const node_context& node) {
  auto acked = static_cast<std::int64_t>(node.push.acked.load());
  auto cost = node.push.cost_ms_total.load();
  auto group = node.store.view.get();
  auto add = [&](const char* name, auto value) {
    out.push_back({{{"module", "naming"}, {"name", name}}, static_cast<double>(value)});
  };
  add("serviceCount", node.naming.directory.listed());
  add("ipCount", node.naming.instances.load());
  add("subscriberCount", node.push.subscribers.load());
  add("avgPushCost", acked == 0 ? -1 : cost / acked);
  add("maxPushCost", node.push.cost_ms_max.load());
  add("totalPush", node.push.sent.load());
  add("failedPush", node.push.failed.load());
  add("emptyPush", node.push.empty.load());
  add("totalPushCountForAvg", acked);
  add("totalPushCostForAvg", cost);
  add("pushPendingTaskCount", node.push.pending.load());
  add("leaderStatus", group && group->leads_here ? 1 : 0);
  add("tcpHealthCheck", node.naming.tcp_checks.load());
  add("httpHealthCheck", node.naming.http_checks.load());
  add("mysqlHealthCheck", node.naming.mysql_checks.load());
  // Both kinds of events are messages to the same actor.
  auto loads = node.work.loads.all(node.clock.steady());
  add("serviceChangedEventQueueSize", loads["push-engine"].mailbox_length);
  add("serviceSubscribedEventQueueSize", 0);
}

void add_config_monitor(std::vector<sample>& out, const node_context& node,
                        const request_totals& read, const request_totals& written) {
  auto add = [&](const char* name, auto value) {
    out.push_back({{{"module", "config"}, {"name", name}}, static_cast<double>(value)});
  };
  add("configCount", node.configs.table.size());
  add("longPolling", node.configs.polls.load());
  add("notifyTask", node.store.pending_writes.load());
  add("notifyClientTask", node.configs.pending_pushes.load());
  add("getConfig", read.count);
  add("publish", written.count);
  add("fuzzySearch", node.configs.searches.load());
  add("dumpTask", 0); // contents are on the disk before a change is confirmed
}

void add_connections(std::vector<sample>& out, const connection_table& connections) {
  auto clients = connections.clients();
  std::size_t all = 0;
  for (auto& x : clients.versions.rows())
    all += x.clients;
  for (auto& [module, count] : {std::pair("core", all), std::pair("naming", clients.naming),
                                std::pair("config", clients.config)})
    out.push_back({{{"module", module}, {"name", "longConnection"}}, static_cast<double>(count)});
}

/// Clients over HTTP and UDP have version `v1`, those over gRPC `v2`.
void add_clients(metric_families& out, const node_context& node) {
  auto add = [&](const char* name, const char* help, std::int64_t v1, std::int64_t v2) {
    out.push_back(
      gauges(name, help, {{{{"version", "v1"}}, number(v1)}, {{{"version", "v2"}}, number(v2)}}));
  };
  add("nacos_config_subscriber", "Clients that listen to configurations", node.configs.polls.load(),
      node.configs.clients.load());
  auto published = node.naming.connection_publications.load();
  add("nacos_naming_publisher", "Clients that registered instances, counted for each service",
      node.naming.publications.load() - published, published);
  auto subscribed = node.push.connection_subscribers.load();
  add("nacos_naming_subscriber", "Clients that subscribe, counted for each service",
      node.push.subscribers.load() - subscribed, subscribed);
}

/// nacre handles requests on the threads that read the sockets.
void add_grpc_threads(metric_families& out, const http_call& c) {
  auto& node = c.context();
  std::uint64_t requests = 0;
  if (c.env.times)
    c.env.times->rpc.for_each([&](std::string_view, std::uint32_t, const duration_counter& x) {
      for (auto n : x.counts())
        requests += n;
    });
  std::uint64_t frames = 0;
  if (node.cluster)
    for (auto& x : node.cluster->peers.all())
      frames += x->counters.frames_received;
  auto threads = node.options.http.io_threads != 0 ? node.options.http.io_threads : planned_cores();
  std::vector<sample> rows;
  auto add = [&](const char* port, std::uint64_t done, std::int64_t active) {
    const std::pair<const char*, double> values[] = {
      {"poolSize", static_cast<double>(threads)},
      {"corePoolSize", static_cast<double>(threads)},
      {"maximumPoolSize", static_cast<double>(threads)},
      {"activeCount", number(active)},
      {"inQueueTaskCount", 0},
      {"taskCount", static_cast<double>(done) + number(active)},
      {"completedTaskCount", static_cast<double>(done)},
    };
    for (auto& [name, value] : values)
      rows.push_back({{{"module", "core"}, {"name", name}, {"type", port}}, value});
  };
  add("grpcSdkServer", requests, node.connections.grpc_port.calls.load());
  add("grpcClusterServer", frames, 0);
  out.push_back(gauges("grpc_server_executor", "Threads and requests of the gRPC ports", rows));
}

/// In Nacos, `dumpRt` and `notifyRt` measure what happens after a change was confirmed. nacre does
/// it before, so `writeConfigRt` includes it.
void add_config_times(metric_families& out, const request_totals& read,
                      const request_totals& written) {
  std::vector<duration_sample> totals;
  std::vector<sample> longest;
  for (auto& [name, x] :
       {std::pair("readConfigRt", read), std::pair("writeConfigRt", written),
        std::pair("dumpRt", request_totals()), std::pair("notifyRt", request_totals())}) {
    metric_labels labels{{"module", "config"}, {"name", name}};
    totals.push_back({labels, x.count, x.sum_s});
    longest.push_back({labels, x.recent_max_s});
  }
  out.push_back(summaries("nacos_timer_seconds", "Requests for configurations", totals));
  out.push_back(
    gauges("nacos_timer_seconds_max", "The longest of this minute and the last", longest));
}

void add_ranking(metric_families& out, std::string_view name, const char* label,
                 const change_ranking& ranking) {
  std::vector<sample> rows;
  for (auto& [what, changes] : ranking.all())
    rows.push_back({{{label, what}}, static_cast<double>(changes)});
  out.push_back(gauges(name, "The ten that changed most often", rows));
}

void add_machine(metric_families& out, steady_time now) {
  out.push_back(gauges("system_cpu_usage",
                       "Used share of the machine's processors since the last scrape",
                       {{{}, machine_cpu_use(now)}}));
  out.push_back(gauges("system_load_average_1m", "", {{{}, load_average()}}));
  const metric_labels heap{{"area", "heap"}, {"id", "nacre"}};
  out.push_back(gauges("jvm_memory_used_bytes", "Memory of the process",
                       {{heap, static_cast<double>(resident_memory())}}));
  out.push_back(gauges("jvm_memory_max_bytes", "Memory that the process may use",
                       {{heap, static_cast<double>(usable_memory())}}));
  out.push_back(gauges("jvm_threads_daemon_threads", "Threads of the process",
                       {{{}, static_cast<double>(threads())}}));
}

} // namespace

void add_nacos_metrics(metric_families& out, const http_call& c) {
  auto& node = c.context();
  auto now = node.clock.steady();
  auto read = totals_of(c.env.times.get(), queries, now);
  auto written = totals_of(c.env.times.get(), publications, now);
  std::vector<sample> monitor;
  add_naming_monitor(monitor, node);
  add_config_monitor(monitor, node, read, written);
  add_connections(monitor, node.connections.table);
  out.push_back(gauges("nacos_monitor", "", monitor));
  add_clients(out, node);
  add_grpc_threads(out, c);
  add_config_times(out, read, written);
  add_machine(out, now);
  add_zeros(out);
}

void add_nacos_rankings(metric_families& out, const node_context& node) {
  add_ranking(out, "service_change_count", "service", node.naming.changes);
  add_ranking(out, "config_change_count", "config", node.configs.changes);
}

} // namespace nacre
