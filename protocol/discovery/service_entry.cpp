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
             && std::all_of(x.begin(), x.end(), is_allowed));
}

bool is_kubernetes_key(std::string_view x) {
  auto slash = x.find('/');
  auto name = slash == x.npos ? x : x.substr(slash + 1);
  return !name.empty() && is_kubernetes_value(name)
         && (slash == x.npos || is_host_name(x.substr(0, slash)));
}

/// The lowest of the most frequent ports. 0 if there are no endpoints.
std::uint16_t usual_port(const service_targets& instances) {
  std::map<std::uint16_t, std::size_t> counts;
  for (auto& x : instances.all)
    if (x.is_endpoint())
      ++counts[x.port];
  auto most = std::max_element(counts.begin(), counts.end(),
                               [](auto& a, auto& b) { return a.second < b.second; });
  return most == counts.end() ? 0 : most->first;
}

struct istio_protocol {
  std::string_view port_name;
  std::string_view name;
};

/// Istio knows only some protocols. Others, such as Dubbo's, work as TCP.
istio_protocol protocol_of(const service_targets& instances) {
  constexpr istio_protocol known[] = {
    {"http", "HTTP"},   {"https", "HTTPS"}, {"http2", "HTTP2"},       {"grpc", "GRPC"},
    {"tls", "TLS"},     {"udp", "UDP"},     {"grpc-web", "GRPC-WEB"}, {"mongo", "MONGO"},
    {"redis", "REDIS"}, {"mysql", "MYSQL"}};
  std::string wanted = "http";
  for (auto& x : instances.all)
    if (auto given = find_metadata(x.metadata, "protocol"); given && !given->empty()) {
      wanted = folded_case(*given);
      break;
    }
  if (wanted == "tri" || wanted == "triple")
    wanted = "grpc";
  auto found = std::find_if(std::begin(known), std::end(known),
                            [&](auto& x) { return x.port_name == wanted; });
  return found == std::end(known) ? istio_protocol{"tcp", "TCP"} : *found;
}

std::string workload_entry(const service_target& x, std::string_view port_name) {
  using namespace protobuf;
  std::map<std::string_view, std::string_view> labels{{"cluster", x.cluster.str()}};
  for (auto& [key, value] : x.metadata)
    labels.emplace(key, value);
  auto out = bytes(1, x.host) + bytes(2, bytes(1, port_name) + number(2, x.port));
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

} // namespace

std::string istio_service_entry(std::string_view name, std::string_view suffix,
                                const service_targets& instances, const service_targets& callable) {
  using namespace protobuf;
  constexpr std::uint64_t mesh_internal = 1, static_resolution = 1;
  auto host = std::string(name).append(".").append(suffix);
  auto port_number = usual_port(instances);
  if (port_number == 0 || !is_host_name(host))
    return {};
  auto protocol = protocol_of(instances);
  auto port = number(1, port_number) + bytes(2, protocol.name) + bytes(3, protocol.port_name);
  auto service_entry =
    bytes(1, host) + bytes(3, port) + number(4, mesh_internal) + number(5, static_resolution);
  for (auto& x : callable.all)
    if (x.is_endpoint())
      service_entry += bytes(6, workload_entry(x, protocol.port_name));
  auto in_namespace = folded_case(name.substr(name.rfind('.') + 1)).append("/").append(name);
  auto metadata = bytes(1, in_namespace) + bytes(3, version_of_entry(service_entry))
                  + bytes(4, bytes(1, "registryType") + bytes(2, "nacos"));
  auto resource =
    bytes(1, metadata)
    + any(2, "type.googleapis.com/istio.networking.v1alpha3.ServiceEntry", service_entry);
  return any(2, "type.googleapis.com/istio.mcp.v1alpha1.Resource", resource);
}

} // namespace nacre
