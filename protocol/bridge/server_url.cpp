#include "protocol/bridge/server_url.hpp"

#include "config/url_parts.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

std::optional<server_url> parse_server_url(std::string_view text) {
  auto parts = split_url(text);
  if (!parts || (parts->scheme && parts->scheme != "http" && parts->scheme != "https"))
    return std::nullopt;
  if (parts->is_plain_ipv6) { // its last part is the port
    auto address = split_host_port(parts->host);
    if (!address)
      return std::nullopt;
    parts->host = address->host;
    parts->port = address->port;
  }
  server_url x{parts->scheme == "https", std::string(parts->host)};
  x.port = parts->port.value_or(x.port);
  if (!parts->target.empty())
    x.context_path = parts->folder();
  constexpr std::uint16_t port_max = 65535 - 1000;
  if (x.port == 0 || x.port > port_max || x.host.contains('%'))
    return std::nullopt;
  return x;
}

} // namespace nacre
