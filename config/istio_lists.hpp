#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

/// The lists in the options for Istio. Both functions return nothing if the text is invalid.
namespace nacre {

/// Reads `80, 8080`.
std::optional<std::set<std::uint16_t>> parse_ports(std::string_view text);

/// Reads `HOST=ADDRESS, HOST=ADDRESS`. Each host and each address may only occur once.
std::optional<std::map<std::string, std::string>> parse_host_addresses(std::string_view text);

} // namespace nacre
