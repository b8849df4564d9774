#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "config/network_list.hpp"

/// Labels that contain an address, because SRV and NS records can only refer to names.
namespace nacre {

/// `10-0-0-1-8080`, or 32 hex digits and the port for IPv6. HAProxy uses each name only once, so
/// the instances of one machine need the port. Port 0 is left out.
std::string address_label(const ip_address& address, std::uint16_t port);

/// Reads such a label, in lower case.
std::optional<ip_address> address_in_label(std::string_view label);

} // namespace nacre
