#include "config/service_url.hpp"

#include <algorithm>

#include "config/url_parts.hpp"

namespace nacre {

namespace {

/// @param scheme the one without TLS
std::optional<service_url> parse_url_with_scheme(std::string_view text, std::string_view scheme,
                                                 std::uint16_t plain_port, std::uint16_t tls_port) {
  auto is_allowed = [](char c) { return c > ' ' && c < 0x7F && c != '#' && c != '\\'; };
  auto x = split_url(text);
  if (!x || x->is_plain_ipv6 || !std::ranges::all_of(text, is_allowed))
    return std::nullopt;
  bool uses_tls = x->scheme == std::string(scheme) + 's';
  if (!uses_tls && x->scheme != scheme)
    return std::nullopt;
  return service_url{uses_tls, std::string(x->host),
                     x->port.value_or(uses_tls ? tls_port : plain_port),
                     std::string(x->target.empty() ? "/" : x->target)};
}

} // namespace

std::optional<service_url> parse_web_url(std::string_view text) {
  return parse_url_with_scheme(text, "http", 80, 443);
}

std::optional<proxy_url> parse_proxy_url(std::string_view text) {
  constexpr std::string_view scheme = "http://";
  if (!text.starts_with(scheme))
    return std::nullopt;
  text.remove_prefix(scheme.size());
  auto login_size = text.rfind('@') + 1; // 0 without one
  auto server = parse_web_url(std::string(scheme).append(text.substr(login_size)));
  if (!server || server->target != "/")
    return std::nullopt;
  return proxy_url{*server, std::string(text.substr(0, login_size == 0 ? 0 : login_size - 1))};
}

std::vector<service_url> parse_ldap_urls(std::string_view text) {
  std::vector<service_url> urls;
  while (!text.empty()) {
    auto one = text.substr(0, text.find_first_of(" ,"));
    text.remove_prefix(std::min(text.size(), one.size() + 1));
    if (one.empty())
      continue;
    auto url = parse_url_with_scheme(one, "ldap", 389, 636);
    if (!url || url->target != "/")
      return {};
    urls.push_back(std::move(*url));
  }
  return urls;
}

} // namespace nacre
