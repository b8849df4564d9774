#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/network_list.hpp"

/// Reads the URLs of LDAP servers and OIDC providers. The check of the options and the node itself
/// use the same functions. Pure, any thread.
namespace nacre {

struct service_url {
  bool uses_tls = false;
  /// IPv6 without brackets.
  std::string host;
  std::uint16_t port = 0;
  /// Path and query. Starts with a slash.
  std::string target;
};

/// Reads an `http` or `https` URL. Returns nothing if it is invalid.
std::optional<service_url> parse_web_url(std::string_view text);

inline bool crosses_network_unencrypted(const service_url& x) {
  return !x.uses_tls && !is_loopback_host(x.host);
}

struct proxy_url {
  service_url server;
  /// `user:password`, encoded as in a URL. Empty if the proxy needs no login.
  std::string login;
};

/// Reads an `http` URL without a path, which may contain a login. Returns nothing if it is invalid.
std::optional<proxy_url> parse_proxy_url(std::string_view text);

/// Reads `ldap` and `ldaps` URLs without a path, separated by spaces or commas. Returns none if one
/// of them is invalid.
std::vector<service_url> parse_ldap_urls(std::string_view text);

} // namespace nacre
