#include "protocol/discovery/address_labels.hpp"

#include "protocol/text/text.hpp"

namespace nacre {

std::string address_label(const ip_address& address, std::uint16_t port) {
  constexpr std::string_view digits = "0123456789abcdef";
  constexpr std::size_t ipv4_at = 12;
  std::string label;
  if (is_ipv4(address))
    for (auto i = ipv4_at; i < address.size(); ++i)
      label.append(i == ipv4_at ? "" : "-").append(std::to_string(address[i]));
  else
    for (auto byte : address)
      label += {digits[byte >> 4], digits[byte & 0xF]};
  return port == 0 ? label : label.append("-").append(std::to_string(port));
}

std::optional<ip_address> address_in_label(std::string_view label) {
  constexpr std::size_t ipv6_digits = 32, group_digits = 4;
  auto parts = split(label, '-');
  if (parts.size() == 2 || parts.size() == 5) {
    auto port = parse_int32(parts.back());
    if (!port || *port > UINT16_MAX)
      return std::nullopt;
    parts.pop_back();
  }
  std::string text;
  if (parts.size() == 4)
    for (auto part : parts)
      text.append(part) += '.';
  else if (parts.size() == 1 && parts[0].size() == ipv6_digits)
    for (std::size_t i = 0; i < ipv6_digits; i += group_digits)
      text.append(parts[0].substr(i, group_digits)) += ':';
  else
    return std::nullopt;
  text.pop_back();
  return parse_ip_address(text);
}

} // namespace nacre
