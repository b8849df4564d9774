#include "protocol/discovery/istio_ports.hpp"

#include <algorithm>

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
/// Envoy rejects its own listener if an entry has the same port.
constexpr std::uint16_t sidecar_ports[] = {15'000, 15'001, 15'006, 15'008, 15'020, 15'021, 15'090};

/// Empty if the instance has none.
std::string_view value_of(const service_target& x, std::string_view key) {
  auto* value = find_metadata(x.metadata, key);
  return value ? *value : std::string_view();
}

/// Empty if the metadata names no protocol or framework.
std::string declared_protocol_of(const service_target& x) {
  if (auto given = value_of(x, "protocol"); !given.empty())
    return std::string(given);
  if (auto endpoints = value_of(x, "dubbo.endpoints"); !endpoints.empty()) {
    json_document document(endpoints);
    for (auto& one : document.root().elements())
      if (one["port"].number() == x.port)
        return one["protocol"].text();
  }
  if (value_of(x, "preserved.register.source") == "SPRING_CLOUD")
    return value_of(x, "secure") == "true" ? "https" : "http";
  return {};
}

/// Istio knows only some protocols. Dubbo's own works as TCP.
std::string_view istio_name_of(std::string_view declared, std::string_view otherwise) {
  auto protocol = folded_case(declared);
  if (protocol == "tri" || protocol == "triple")
    return "grpc";
  if (protocol == "dubbo")
    return "tcp";
  if (protocol == "udp") // sidecars ignore it
    return "udp";
  if (auto* found = std::ranges::find(routed_by_host, protocol); found != std::end(routed_by_host))
    return *found;
  auto* found = std::ranges::find(routed_by_address, protocol);
  return found == std::end(routed_by_address) ? otherwise : *found;
}

using port_protocols = std::map<std::uint16_t, std::string_view>;

/// The protocol that most instances of each port have.
/// @param usual that of instances of which nothing is known. If it is empty, they don't count
port_protocols protocols_by_majority(const istio_rules& rules, const service_targets& some,
                                     std::string_view usual) {
  std::map<std::uint16_t, std::map<std::string_view, std::size_t>> counts;
  for (auto& x : some.all) {
    auto declared = declared_protocol_of(x);
    auto otherwise = rules.http_ports.contains(x.port) ? "http" : declared.empty() ? usual : "tcp";
    if (auto protocol = istio_name_of(declared, otherwise); x.is_endpoint() && !protocol.empty())
      ++counts[x.port][protocol];
  }
  auto rank = [](auto& x) { return std::pair(x.second, x.first == "http"); };
  port_protocols all;
  for (auto& [port, by_protocol] : counts)
    all[port] = std::ranges::max_element(by_protocol, {}, rank)->first;
  return all;
}

/// Callable instances come first, so that an offline one doesn't change what callers use. They also
/// include those of other sites.
port_protocols protocols_of(const istio_rules& rules, const service_targets& instances,
                            const service_targets& callable) {
  auto known = protocols_by_majority(rules, callable, {});
  if (known.empty())
    known = protocols_by_majority(rules, instances, {});
  auto usual = known.empty() ? "tcp" : known.begin()->second;
  auto all = protocols_by_majority(rules, callable, usual);
  all.merge(protocols_by_majority(rules, instances, usual));
  for (auto& [port, protocol] : all) {
    bool would_block =
      std::ranges::contains(server_first_ports, port) && !rules.http_ports.contains(port);
    if (std::ranges::contains(routed_by_host, protocol)
        && (would_block || std::ranges::contains(sidecar_ports, port)))
      protocol = "tcp";
  }
  return all;
}

/// The most frequent first, then the lowest.
std::vector<std::uint16_t> ports_by_use(const service_targets& some) {
  std::map<std::uint16_t, std::size_t> counts;
  for (auto& x : some.all)
    if (x.is_endpoint())
      ++counts[x.port];
  std::vector<std::uint16_t> ports;
  ports.reserve(counts.size());
  for (auto& x : counts)
    ports.push_back(x.first);
  std::ranges::stable_sort(ports, [&](auto a, auto b) { return counts[a] > counts[b]; });
  return ports;
}

void choose_safe_ports(istio_ports& chosen, const istio_rules& rules,
                       const service_targets& instances, const service_targets& callable) {
  chosen.protocols = protocols_of(rules, instances, callable);
  std::set<std::uint16_t> seen;
  for (auto* some : {&callable, &instances})
    for (auto port : ports_by_use(*some)) {
      if (!seen.insert(port).second)
        continue;
      auto protocol = chosen.protocols.at(port);
      if (std::ranges::contains(routed_by_address, protocol) && chosen.address.empty())
        chosen.left_out.push_back(port);
      else if (auto& ports = chosen.published[protocol]; ports.size() < istio_ports_max)
        ports.insert(port);
      else
        chosen.has_more = true;
    }
}

/// One port for all instances, with the protocol of the first one that names any.
void choose_legacy_port(istio_ports& chosen, const service_targets& instances,
                        const service_targets& callable) {
  auto named =
    std::ranges::find_if(instances.all, [](auto& x) { return !value_of(x, "protocol").empty(); });
  auto protocol =
    named == instances.all.end() ? "http" : istio_name_of(value_of(*named, "protocol"), "tcp");
  for (auto& x : callable.all)
    chosen.protocols[x.port] = protocol;
  if (auto ports = ports_by_use(instances); !ports.empty())
    chosen.published[protocol] = {ports.front()};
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
  if (rules.is_legacy)
    choose_legacy_port(chosen, instances, callable);
  else
    choose_safe_ports(chosen, rules, instances, callable);
  return chosen;
}

} // namespace nacre
