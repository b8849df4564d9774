#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/network_list.hpp"
#include "protocol/model/instance.hpp"

namespace nacre {

/// An address and port that DNS and xDS hand out for a service.
struct service_target {
  /// Nothing if the instance was registered with a host name.
  std::optional<ip_address> address;
  /// The usual text of the address, or the host name in lower case.
  std::string host;
  std::uint16_t port = 0;
  std::uint32_t weight_hundredths = 0;
  /// The weight as a small integer, from 1 to 255.
  std::uint32_t share = 0;
  shared_text cluster;
  shared_metadata metadata;

  /// Whether xDS can use it. Its clients reject a whole list with a host name or port 0.
  bool is_endpoint() const { return address && port != 0; }
};

/// All lists are sorted, so that every node gives the same answers.
struct service_targets {
  /// Each address and port once, with its highest weight.
  std::vector<service_target> all;
  // Each address once:
  std::vector<ip_address> ipv4;
  std::vector<ip_address> ipv6;
};

using service_targets_ptr = std::shared_ptr<const service_targets>;

/// @returns nothing if the instance has neither an IP address nor a host name
std::optional<service_target> target_of(const instance& x);

/// Sorts the targets, removes repeated ones, and sets their shares.
service_targets make_targets(std::vector<service_target> all);

} // namespace nacre
