#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "config/config_error.hpp"

namespace nacre {

/// The IPv4 address of the network interface with the lowest index that is up and not loopback.
/// Without one, such an IPv6 address that is not link-local, or else 127.0.0.1 (Nacos `InetUtils`).
std::string first_own_ip();

/// Finds the addresses of hosts. Tests replace it.
struct host_addresses {
  /// Returns the normalized addresses of a host name or an address (IPv6 without brackets). Empty
  /// if the name does not resolve. May block while it waits for a name server.
  std::function<std::vector<std::string>(const std::string& host)> of;
  /// Addresses of this machine's interfaces, including loopback.
  std::vector<std::string> own;
};

host_addresses system_addresses();

/// Whether `member` (`host:port`) is this node, or may be this node because its name does not
/// resolve.
bool may_be_own(const std::string& member, const std::string& server_ip, std::uint16_t port,
                const host_addresses& addresses = system_addresses());

/// To whom the host name of a member belongs.
enum class name_owner : std::uint8_t { unknown, one_machine, several_machines };

/// @param member `host:port` of this node
name_owner owner_of(const std::string& member, const std::string& server_ip,
                    const host_addresses& addresses = system_addresses());

/// This node was not found in the list, but some names on it do not resolve. Trying again later may
/// help: in a container, a node's own name often resolves only some time after the start.
class unresolved_member : public config_error {
  using config_error::config_error;
};

/// Finds the entry of this node in the member list (`host:port`). If `server_ip` is set, it is the
/// entry `server_ip:port`. Otherwise, it is the one with this port whose host is this machine.
/// Exactly one must match, because the members identify each other by these entries. Call this at
/// startup, because it may wait for name servers.
/// @throws config_error with a remedy if no entry or several ones match
/// @throws unresolved_member if an entry may match whose name does not resolve
std::string own_member(const std::vector<std::string>& members, const std::string& server_ip,
                       std::uint16_t port, const host_addresses& addresses = system_addresses());

} // namespace nacre
