#include "config/url_parts.hpp"

#include <algorithm>
#include <charconv>

namespace nacre {

std::optional<url_parts> split_url(std::string_view text) {
  constexpr auto none = std::string_view::npos;
  url_parts x;
  if (auto end = text.find("://"); end < text.find('/')) {
    x.scheme = text.substr(0, end);
    text.remove_prefix(end + 3);
  }
  x.host = text.substr(0, text.find('/'));
  x.target = text.substr(x.host.size());
  auto colon = x.host.rfind(':');
  x.is_plain_ipv6 = !x.host.starts_with('[') && colon != x.host.find(':');
  if (colon != none && !x.is_plain_ipv6 && !x.host.ends_with(']')) {
    auto* end = x.host.data() + x.host.size();
    std::uint16_t port = 0;
    auto [stop, error] = std::from_chars(x.host.data() + colon + 1, end, port);
    if (error != std::errc() || stop != end || port == 0)
      return std::nullopt;
    x.port = port;
    x.host = x.host.substr(0, colon);
  }
  if (x.host.starts_with('[') && x.host.ends_with(']'))
    x.host = x.host.substr(1, x.host.size() - 2);
  auto is_blank = [](unsigned char c) { return c <= ' '; };
  if (x.host.empty() || x.host.find_first_of("@?#[]") != none
      || std::ranges::any_of(x.host, is_blank))
    return std::nullopt;
  return x;
}

} // namespace nacre
