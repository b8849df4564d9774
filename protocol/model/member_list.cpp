#include "protocol/model/member_list.hpp"

#include <algorithm>
#include <cctype>
#include <optional>
#include <set>

#include <arpa/inet.h>

#include "config/network_list.hpp"
#include "config/visible_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Longer entries are rejected. A host name has at most 253 characters.
constexpr std::size_t entry_bytes_max = 512;

bool is_host(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '-' || c == '_';
  });
}

bool is_ipv6(std::string_view text) {
  return text.contains(':') && std::ranges::all_of(text, [](unsigned char c) {
           return std::isxdigit(c) != 0 || c == ':' || c == '.' || c == '%';
         });
}

std::optional<std::string> address_of(std::string_view entry, std::uint16_t default_port) {
  entry = entry.substr(0, entry.find('?')); // ignore the parameters in lists of 1.x
  std::string_view host = entry;
  std::string_view port;
  if (auto end = entry.find(']'); entry.starts_with('[') && end != entry.npos) {
    host = entry.substr(0, end + 1);
    port = entry.substr(end + 1);
    if (!is_ipv6(host.substr(1, host.size() - 2)) || (!port.empty() && port[0] != ':'))
      return std::nullopt;
    port.remove_prefix(port.empty() ? 0 : 1);
  } else {
    if (auto colon = entry.rfind(':'); colon != entry.npos) {
      host = entry.substr(0, colon);
      port = entry.substr(colon + 1);
      if (port.empty())
        return std::nullopt;
    }
    if (!is_host(host))
      return std::nullopt;
  }
  auto number = port.empty() ? std::optional<std::int32_t>(default_port) : parse_int32(port);
  if (!number || *number < 1 || *number > 65535)
    return std::nullopt;
  return std::string(host) + ':' + std::to_string(*number);
}

/// Returns an IPv6 address in brackets, or the IPv4 address that it maps. Nothing if `text` is not
/// an IPv6 address.
std::optional<std::string> normalized_ipv6(std::string_view text) {
  const auto zone = text.substr(std::min(text.find('%'), text.size())); // `%` and an interface
  in6_addr ip{};
  if (inet_pton(AF_INET6, std::string(text.substr(0, text.size() - zone.size())).c_str(), &ip) != 1)
    return std::nullopt;
  char buffer[INET6_ADDRSTRLEN];
  if (IN6_IS_ADDR_V4MAPPED(&ip))
    return inet_ntop(AF_INET, &ip.s6_addr[12], buffer, sizeof buffer);
  return '[' + std::string(inet_ntop(AF_INET6, &ip, buffer, sizeof buffer)).append(zone) + ']';
}

std::string normalized_host(std::string_view host) {
  host = without_brackets(host);
  if (auto ip = normalized_ipv6(host))
    return *ip;
  if (host.ends_with('.'))
    host.remove_suffix(1);
  std::string name(host);
  in_addr ip{};
  char buffer[INET_ADDRSTRLEN];
  if (inet_aton(name.c_str(), &ip) == 1) // like the resolver, reads 127.1 as 127.0.0.1
    return inet_ntop(AF_INET, &ip, buffer, sizeof buffer);
  std::ranges::transform(name, name.begin(),
                         [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return name;
}

} // namespace

std::string normalized_address(std::string_view address) {
  const auto colon = address.rfind(':');
  const bool has_port =
    colon != address.npos
    && (address.find(':') == colon || (address.starts_with('[') && !address.ends_with(']')));
  if (!has_port)
    return normalized_host(address);
  const auto port = parse_int32(address.substr(colon + 1));
  return normalized_host(address.substr(0, colon))
    .append(port ? ':' + std::to_string(*port) : std::string(address.substr(colon)));
}

member_list parse_member_list(std::string_view text, std::uint16_t default_port) {
  member_list list;
  for (std::size_t begin = 0, end; begin < text.size(); begin = end + 1) {
    end = std::min(text.find_first_of("\r\n", begin), text.size());
    const auto line = with_plain_spaces(text.substr(begin, end - begin));
    for (auto entry : split(std::string_view(line).substr(0, line.find('#')), ',')) {
      entry = trim(entry);
      if (entry.empty())
        continue; // in Nacos, a blank line makes the whole file invalid
      auto address =
        entry.size() > entry_bytes_max ? std::nullopt : address_of(entry, default_port);
      if (address)
        list.addresses.push_back(std::move(*address));
      else
        list.unreadable.push_back(shortened(entry, 64));
    }
  }
  std::ranges::sort(list.addresses);
  std::set<std::string> seen;
  std::erase_if(list.addresses,
                [&](const auto& x) { return !seen.insert(normalized_address(x)).second; });
  return list;
}

bool are_different_hosts(std::string_view a, std::string_view b) {
  auto is_name = [](std::string_view x) {
    return !parse_ip_address(without_brackets(x.substr(0, x.rfind(':'))));
  };
  return is_name(a) && is_name(b) && !same_address(a, b);
}

bool same_address(std::string_view a, std::string_view b) {
  return a == b || normalized_address(a) == normalized_address(b);
}

} // namespace nacre
