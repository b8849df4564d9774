#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nacre {

/// An IPv6 address. IPv4 addresses are stored as IPv4-mapped ones (RFC 4291 §2.5.5.2).
using ip_address = std::array<std::uint8_t, 16>;

/// Returns nothing if `text` is not an IP address.
std::optional<ip_address> parse_ip_address(std::string_view text);

/// The address of a connection's peer, without the interface that a link-local one ends with.
ip_address peer_ip_address(std::string_view text);

bool is_ipv4(const ip_address& x);

/// Whether `host` is `localhost` or a loopback address (IPv6 without brackets).
bool is_loopback_host(std::string_view host);

/// The usual text of an address, which is the same for all of its spellings.
std::string ip_text(const ip_address& x);

/// Networks such as `10.0.0.0/8, fd00::/8`. An address without a prefix length is a network with
/// one address.
class network_list {
public:
  /// Returns nothing if any part is not a network.
  static std::optional<network_list> parse(std::string_view text);

  bool contains(const ip_address& x) const;

  /// Whether an address has bits after its prefix, as in `10.1.0.0/1`.
  bool has_host_bits() const;

private:
  struct network {
    ip_address base{};
    unsigned bits = 128;
  };

  static std::optional<network> parse_network(std::string_view text);

  std::vector<network> networks_;
};

} // namespace nacre
