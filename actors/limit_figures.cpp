#include "actors/limit_figures.hpp"

namespace nacre {

namespace {

template <class T>
std::int64_t n(const T& x) {
  return static_cast<std::int64_t>(x);
}

limit_figures figures_of(std::string_view name, std::string_view metric, std::string_view key,
                         const address_budget& x) {
  auto now = x.now();
  return {name, metric, key, n(now.max.all), n(now.used), n(now.peak), n(now.refused)};
}

void add_foreign_limits(std::vector<limit_figures>& all, const node_context& node) {
  auto held = node.sites.table.totals();
  auto room = foreign_limits_of(node);
  all.push_back({"instances of other sites", "foreign_instances", "nacre.sites.instances-max",
                 room.instances, held.instances + held.waiting, std::nullopt,
                 n(node.sites.refused_lists.total())});
  all.push_back({"services of other sites", "foreign_services", "nacre.limits.services",
                 room.services, n(node.sites.table.services())});
  all.push_back(
    {"bytes of other sites", "foreign_bytes", "nacre.limits.memory-bytes", room.bytes, held.bytes});
}

} // namespace

foreign_limits foreign_limits_of(const node_context& node) {
  return {n(node.options.sites.instances_max), n(node.options.limits.services_max / 2),
          node.memory.all.max() / 4};
}

std::vector<limit_figures> limits_of(const node_context& node) {
  auto& max = node.options.limits;
  auto& naming = node.naming;
  auto& configs = node.configs;
  auto& connections = node.connections;
  auto& memory = node.memory.all;
  auto& queues = *node.work.queues;
  auto drafts = open_drafts(*configs.reviews.get());
  std::vector<limit_figures> all{
    {"bytes of memory", "memory", "nacre.limits.memory-bytes", memory.max(), memory.used(),
     memory.used().peak(), n(memory.refused())},
    {"services", "services", "nacre.limits.services", n(max.services_max),
     n(naming.directory.size()), std::nullopt, n(naming.refused.services.total())},
    {"instances", "instances", "nacre.limits.instances", n(max.instances_max), naming.instances,
     naming.instances.peak(), n(naming.refused.instances.total())},
    {"subscribers", "subscribers", "", 0, node.push.subscribers, node.push.subscribers.peak(),
     n(node.push.refused_subscribers.total())},
    {"namespaces", "namespaces", "nacre.limits.namespaces", n(max.namespaces_max),
     n(naming.metadata.namespaces_count()), std::nullopt, n(naming.refused.namespaces.total())},
    {"bytes stored by operators", "stored_bytes", "nacre.limits.stored-bytes",
     n(max.stored_bytes_max), n(naming.metadata.bytes()), std::nullopt,
     n(naming.refused.stored_bytes.total())},
    {"configurations", "configs", "nacre.configs.max", n(node.options.configs.entries_max),
     n(configs.table.size()), std::nullopt, n(configs.refused.configs.total())},
    {.name = "bytes of the history of configurations",
     .metric = "history_bytes",
     .key = "nacre.configs.history-total-bytes",
     .max = n(
       std::min<std::uint64_t>(node.options.configs.history_total_bytes_max, configs.history_room)),
     .use = n(configs.history_bytes.load()),
     .drops_oldest = true},
    {"open drafts", "drafts", "nacre.configs.drafts-max", n(node.options.configs.drafts_max),
     n(drafts.count), std::nullopt, n(configs.refused.drafts.total())},
    {"bytes of open drafts", "draft_bytes", "nacre.configs.draft-bytes",
     n(node.options.configs.draft_bytes_max), n(drafts.bytes), std::nullopt,
     n(configs.refused.draft_bytes.total())},
    {"long polls", "config_polls", "nacre.configs.polls-max", n(node.options.configs.polls_max),
     configs.polls, configs.polls.peak(), n(configs.refused.polls.total())},
    figures_of("bytes of unsent responses", "unsent_responses", "nacre.limits.answer-bytes",
               node.memory.answers),
    figures_of("bytes of incomplete requests", "incomplete_requests", "nacre.limits.body-bytes",
               node.memory.bodies),
    {"HTTP connections", "http_connections", "nacre.http.connections-max",
     n(node.options.http.connections_max), connections.http, connections.http.peak(),
     n(connections.refused.http.total() + connections.refused.http_per_address.total())},
    {"gRPC connections", "grpc_connections", "nacre.grpc.connections-max",
     n(node.options.connections.connections_max), n(connections.table.size()), std::nullopt,
     n(connections.refused.grpc.total() + connections.refused.grpc_per_address.total())},
    {"UDP targets", "udp_targets", "", 0, n(node.push.targets.size())},
    {"slow requests in queues", "queues", "", 0, queues.waiting, queues.waiting.peak(),
     n(queues.refused.total())},
  };
  if (node.sites.settings.get()->follows_services())
    add_foreign_limits(all, node);
  if (auto& dns = node.discovery.dns; node.options.dns.enabled)
    all.push_back({"DNS connections", "dns_connections", "nacre.dns.connections-max",
                   n(node.options.dns.connections_max), n(dns.connections.load()), std::nullopt,
                   n(dns.refused.total())});
  if (auto& xds = node.discovery.xds; node.options.xds.enabled) {
    all.push_back({"xDS streams", "xds_streams", "nacre.xds.streams-max",
                   n(node.options.xds.streams_max), n(xds.streams.size()), std::nullopt,
                   n(xds.refused.total())});
    all.push_back(
      figures_of("bytes of names in xDS", "xds_names", "nacre.limits.memory-bytes", xds.names));
  }
  return all;
}

} // namespace nacre
