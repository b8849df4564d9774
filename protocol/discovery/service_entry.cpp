#include "protocol/discovery/service_entry.hpp"

#include <algorithm>
#include <cctype>
#include <map>

#include <zlib.h>

#include "config/host_name.hpp"
#include "protocol/discovery/protobuf_fields.hpp"
#include "protocol/text/letters.hpp"

// The variables have the names of Istio's messages, whose numbers of fields they use. Istio drops
// an entry if any of its fields is invalid.
namespace nacre {

namespace {

bool is_kubernetes_value(std::string_view x) {
  constexpr std::size_t chars_max = 63;
  auto is_plain = [](unsigned char c) { return c < 0x80 && std::isalnum(c) != 0; };
  auto is_allowed = [&](char c) { return is_plain(c) || c == '-' || c == '_' || c == '.'; };
  return x.empty()
         || (x.size() <= chars_max && is_plain(x.front()) && is_plain(x.back())
             && std::ranges::all_of(x, is_allowed));
}

bool is_kubernetes_key(std::string_view x) {
  auto slash = x.find('/');
  auto name = slash == x.npos ? x : x.substr(slash + 1);
  return !name.empty() && is_kubernetes_value(name)
         && (slash == x.npos || is_host_name(x.substr(0, slash)));
}

std::string workload_entry(const service_target& x, const std::vector<std::string>& port_names) {
  using namespace protobuf;
  std::map<std::string_view, std::string_view> labels{{"cluster", x.cluster.str()}};
  for (auto& [key, value] : x.metadata)
    labels.emplace(key, value);
  auto out = bytes(1, x.host);
  for (auto& name : port_names)
    out += bytes(2, bytes(1, name) + number(2, x.port));
  for (auto& [key, value] : labels)
    if (is_kubernetes_key(key) && is_kubernetes_value(value))
      out += bytes(3, bytes(1, key) + bytes(2, value));
  return out + number(6, x.share);
}

/// Istio skips an entry whose version it knows, also from another node.
std::string version_of_entry(const std::string& entry) {
  auto* data = reinterpret_cast<const Bytef*>(entry.data());
  return std::to_string(crc32_z(0, data, entry.size()) << 32 | adler32_z(1, data, entry.size()));
}

std::string service_entry(const istio_rules& rules, const istio_ports& chosen,
                          std::string_view protocol, const service_targets& callable) {
  using namespace protobuf;
  constexpr std::uint64_t mesh_internal = 1, static_resolution = 1;
  std::string in_capitals(protocol);
  for (char& c : in_capitals)
    c = static_cast<char>(std::toupper(c));
  auto out = bytes(1, chosen.host) + (chosen.address.empty() ? "" : bytes(2, chosen.address));
  std::vector<std::string> port_names;
  for (auto port : chosen.published.at(protocol)) {
    // Istio refers to a port by its name, which therefore must not depend on the other ports.
    auto& name = port_names.emplace_back(protocol);
    name += rules.is_legacy ? "" : '-' + std::to_string(port);
    out += bytes(3, number(1, port) + bytes(2, in_capitals) + bytes(3, name));
  }
  out += number(4, mesh_internal) + number(5, static_resolution);
  for (auto& x : callable.all)
    if (x.is_endpoint() && chosen.protocols.at(x.port) == protocol)
      out += bytes(6, workload_entry(x, port_names));
  return out;
}

} // namespace

std::string istio_service_entries(std::string_view name, const istio_rules& rules,
                                  const istio_ports& ports, const service_targets& callable) {
  using namespace protobuf;
  auto in_namespace = folded_case(name.substr(name.rfind('.') + 1)).append("/").append(name);
  // In a conflict, Istio prefers the older entry, which should be the operator's own.
  constexpr std::uint64_t year_2100_s = 4'102'444'800;
  auto created = rules.is_legacy ? "" : bytes(2, number(1, year_2100_s));
  std::string out;
  for (auto& [protocol, numbers] : ports.published) {
    auto entry = service_entry(rules, ports, protocol, callable);
    // The suffix can't clash: all other names in this namespace end with the namespace.
    auto entry_name = protocol == "http" || rules.is_legacy
                        ? in_namespace
                        : in_namespace + '-' + std::string(protocol);
    auto metadata = bytes(1, entry_name) + created + bytes(3, version_of_entry(entry))
                    + bytes(4, bytes(1, "registryType") + bytes(2, "nacos"));
    auto resource = bytes(1, metadata)
                    + any(2, "type.googleapis.com/istio.networking.v1alpha3.ServiceEntry", entry);
    out += any(2, "type.googleapis.com/istio.mcp.v1alpha1.Resource", resource);
  }
  return out;
}

} // namespace nacre
