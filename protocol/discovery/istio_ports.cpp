#include "protocol/discovery/istio_ports.hpp"

#include <algorithm>
#include <tuple>

#include "config/host_name.hpp"
#include "config/istio_lists.hpp"
#include "protocol/discovery/service_names.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/text/letters.hpp"

namespace nacre {

namespace {

/// Sidecars find the service by the host in the client's first bytes, and wait for these.
constexpr std::string_view routed_by_host[] = {"http", "http2", "grpc", "grpc-web", "https", "tls"};
/// Sidecars find the service only by the address of the connection.
constexpr std::string_view routed_by_address[] = {"tcp", "mongo", "redis", "mysql"};
/// FTP, SSH, SMTP, POP3, IMAP, MySQL and NATS. Their clients wait for the server's greeting.
constexpr std::uint16_t server_first_ports[] = {21, 22, 25, 110, 143, 587, 3306, 4222};

bool is_among(const auto& all, const auto& x) { return std::ranges::find(all, x) != std::end(all); }

/// Empty if the instance has none.
std::string_view value_of(const service_target& x, std::string_view key) {
  auto* value = find_metadata(x.metadata, key);
  return value ? *value : std::string_view();
}

/// Empty if the metadata doesn't tell.
std::string declared_protocol_of(const service_target& x) {
  if (auto given = value_of(x, "protocol"); !given.empty())
    return std::string(given);
  if (auto endpoints = value_of(x, "dubbo.endpoints"); !endpoints.empty()) {
    json_document document(endpoints);
    for (auto& one : document.root().elements())
      if (one["port"].number() == x.port)
        return std::string(one["protocol"].string().value_or(""));
  }
  if (value_of(x, "preserved.register.source") == "SPRING_CLOUD")
    return value_of(x, "secure") == "true" ? "https" : "http";
  return {};
}

/// Istio knows only some protocols. Others, such as Dubbo's own, work as TCP.
std::string_view istio_name_of(const std::string& protocol) {
  if (protocol == "tri" || protocol == "triple")
    return "grpc";
  if (protocol == "udp") // sidecars ignore it
    return "udp";
  if (auto* found = std::ranges::find(routed_by_host, protocol); found != std::end(routed_by_host))
    return *found;
  auto* found = std::ranges::find(routed_by_address, protocol);
  return found == std::end(routed_by_address) ? "tcp" : *found;
}

/// Callable instances come first, so that an offline one doesn't change what callers use.
std::map<std::uint16_t, std::string_view> protocols_of(const istio_rules& rules,
                                                       const service_targets& instances,
                                                       const service_targets& callable) {
  std::map<std::uint16_t, std::string_view> by_port;
  std::string_view usual;
  auto add = [&](std::uint16_t port, std::string_view protocol) {
    by_port.emplace(port, protocol);
    usual = usual.empty() ? protocol : usual;
  };
  for (auto* some : {&callable, &instances}) {
    for (auto& x : some->all)
      if (x.is_endpoint() && !by_port.contains(x.port))
        if (auto declared = declared_protocol_of(x); !declared.empty())
          add(x.port, istio_name_of(folded_case(declared)));
    for (auto& x : some->all)
      if (x.is_endpoint() && rules.http_ports.contains(x.port))
        add(x.port, "http");
  }
  for (auto& x : instances.all)
    if (x.is_endpoint())
      by_port.emplace(x.port, !usual.empty() ? usual : rules.is_legacy ? "http" : "tcp");
  for (auto& [port, protocol] : by_port)
    if (is_among(server_first_ports, port) && is_among(routed_by_host, protocol)
        && !rules.http_ports.contains(port) && !rules.is_legacy)
      protocol = "tcp";
  return by_port;
}

/// Those of callable instances first, then the most frequent, then the lowest.
std::vector<std::uint16_t> ports_by_use(const service_targets& instances,
                                        const service_targets& callable) {
  std::map<std::uint16_t, std::pair<bool, std::size_t>> use;
  for (auto& x : instances.all)
    if (x.is_endpoint())
      ++use[x.port].second;
  for (auto& x : callable.all)
    if (x.is_endpoint())
      use[x.port].first = true;
  std::vector<std::uint16_t> ports;
  ports.reserve(use.size());
  for (auto& x : use)
    ports.push_back(x.first);
  std::stable_sort(ports.begin(), ports.end(), [&](auto a, auto b) { return use[a] > use[b]; });
  return ports;
}

} // namespace

istio_rules::istio_rules(const xds_options& opts)
  : suffix(opts.suffix),
    http_ports(parse_ports(opts.istio_http_ports).value_or(std::set<std::uint16_t>())),
    is_legacy(opts.has_legacy_entries) {
  if (auto given = parse_host_addresses(opts.istio_addresses))
    for (auto& [host, address] : *given)
      addresses[name_key(without_suffix(host, suffix))] = address;
}

istio_ports choose_istio_ports(std::string_view name, const istio_rules& rules,
                               const service_targets& instances, const service_targets& callable) {
  istio_ports chosen;
  auto host = std::string(name).append(".").append(rules.suffix);
  if (!is_host_name(host))
    return chosen;
  // Istio's routes name a host in lower case, but its clusters don't.
  chosen.host = rules.is_legacy ? host : folded_case(host);
  if (auto found = rules.addresses.find(name_key(name)); found != rules.addresses.end())
    chosen.address = found->second;
  chosen.protocols = protocols_of(rules, instances, callable);
  for (auto port : ports_by_use(instances, callable)) {
    auto protocol = chosen.protocols.at(port);
    if (is_among(routed_by_address, protocol) && chosen.address.empty() && !rules.is_legacy)
      chosen.left_out.push_back(port);
    else if (auto& ports = chosen.published[protocol]; ports.size() < istio_ports_max)
      ports.insert(port);
    else
      chosen.has_more = true;
  }
  return chosen;
}

} // namespace nacre
