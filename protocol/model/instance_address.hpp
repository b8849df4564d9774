#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "protocol/text/text.hpp"

namespace nacre {

/// Whether an operator means this instance by `text`, which is `ip`, `ip:port` or `[ip]:port`. Any
/// thread.
inline bool is_address_of(std::string_view text, std::string_view ip, std::uint16_t port) {
  ip = without_brackets(ip); // some clients register with them
  if (text.starts_with('[')) {
    text.remove_prefix(1);
    if (!text.starts_with(ip) || !text.substr(ip.size()).starts_with(']'))
      return false;
    text.remove_prefix(ip.size() + 1);
  } else {
    if (!text.starts_with(ip))
      return false;
    text.remove_prefix(ip.size());
  }
  return text.empty() || text == ':' + std::to_string(port);
}

} // namespace nacre
