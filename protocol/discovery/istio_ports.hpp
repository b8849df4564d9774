#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "config/options.hpp"
#include "protocol/discovery/targets.hpp"

/// Decides which ports of a service Istio gets. A sidecar applies an entry without an address to
/// its port on every destination, so a wrong one takes over or blocks other connections.
namespace nacre {

/// The parsed options for Istio.
struct istio_rules {
  explicit istio_rules(const xds_options& opts);

  std::string suffix;
  std::set<std::uint16_t> http_ports;
  /// By the `name_key` of the full name, without the suffix.
  std::map<std::string, std::string> addresses;
  bool is_legacy = false;
};

struct istio_ports {
  /// Empty if the service has no valid host name.
  std::string host;
  /// The virtual address from the options, or empty.
  std::string address;
  /// Istio's name for the protocol of each port of the instances, in lower case.
  std::map<std::uint16_t, std::string_view> protocols;
  /// The ports that callers can use, by protocol.
  std::map<std::string_view, std::set<std::uint16_t>> published;
  /// Istio doesn't get the instances with these ports.
  std::vector<std::uint16_t> left_out;
  /// Whether instances have more ports than `published` may have.
  bool has_more = false;
};

/// Per protocol. Each port makes every sidecar keep a list of all instances.
inline constexpr std::size_t istio_ports_max = 16;

/// @param name the result of `host_name_of`
/// @param instances all of them, so that callers don't lose a port while its instances are down
istio_ports choose_istio_ports(std::string_view name, const istio_rules& rules,
                               const service_targets& instances, const service_targets& callable);

} // namespace nacre
