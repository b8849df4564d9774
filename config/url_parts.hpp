#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace nacre {

/// Views of the text that was split.
struct url_parts {
  std::optional<std::string_view> scheme;
  /// Without brackets.
  std::string_view host;
  /// Whether the host is an IPv6 address without brackets. No port can follow it.
  bool is_plain_ipv6 = false;
  std::optional<std::uint16_t> port;
  /// Path and query. Empty, or with a slash at the start.
  std::string_view target;

  /// The target without slashes at its end.
  std::string_view folder() const { return target.substr(0, target.find_last_not_of('/') + 1); }
};

/// Splits `[scheme://]host[:port][/path]`. Pure, any thread.
/// @returns nothing if the host or the port is invalid, or if the text has a login
std::optional<url_parts> split_url(std::string_view text);

} // namespace nacre
