#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace nacre {

struct switch_domain;

/// `major.minor.patch`
using agent_version = std::array<std::uint32_t, 3>;

/// Returns nothing unless `text` consists of three numbers separated by dots.
std::optional<agent_version> parse_version(std::string_view text);

/// Whether a client with this User-Agent gets pushes over UDP: pushes are switched on, the SDK is
/// known, and its version is at least the one in the switches (Nacos `ClientInfo`,
/// `UdpPushService`).
bool qualifies_for_udp_push(std::string_view agent, const switch_domain& switches);

/// Whether an HTTP client with these headers may announce gzip, but not decompress it. Nacos never
/// compresses, so several SDKs have this fault: Java 1.3, C#, and old versions for Go.
bool may_ignore_encoding(std::string_view user_agent, std::string_view client_version);

} // namespace nacre
