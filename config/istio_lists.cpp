#include "config/istio_lists.hpp"

#include <algorithm>
#include <charconv>
#include <vector>

#include "config/host_name.hpp"
#include "config/network_list.hpp"
#include "config/visible_text.hpp"

namespace nacre {

namespace {

/// The items between commas that are not empty.
std::vector<std::string_view> comma_items(std::string_view text) {
  std::vector<std::string_view> items;
  while (!text.empty()) {
    auto one = text.substr(0, text.find(','));
    text.remove_prefix(std::min(text.size(), one.size() + 1));
    if (!trimmed(one).empty())
      items.push_back(trimmed(one));
  }
  return items;
}

/// Requires service, group and namespace, because a short name can change its meaning.
bool is_full_service_name(std::string name) {
  std::ranges::replace(name, '_', '-');
  return is_host_name(name) && std::ranges::count(name, '.') >= 2;
}

} // namespace

std::optional<std::set<std::uint16_t>> parse_ports(std::string_view text) {
  std::set<std::uint16_t> ports;
  for (auto one : comma_items(text)) {
    std::uint16_t port = 0;
    auto [end, error] = std::from_chars(one.data(), one.data() + one.size(), port);
    if (error != std::errc() || end != one.data() + one.size() || port == 0)
      return std::nullopt;
    ports.insert(port);
  }
  return ports;
}

std::optional<std::map<std::string, std::string>> parse_host_addresses(std::string_view text) {
  std::map<std::string, std::string> by_host;
  std::set<std::string> taken{"0.0.0.0", "::"}; // Istio takes these for all addresses
  for (auto one : comma_items(text)) {
    auto sign = one.find('=');
    std::string host(trimmed(one.substr(0, sign)));
    auto address = parse_ip_address(sign == one.npos ? "" : trimmed(one.substr(sign + 1)));
    if (!is_full_service_name(host) || !address || !taken.insert(ip_text(*address)).second
        || !by_host.emplace(std::move(host), ip_text(*address)).second)
      return std::nullopt;
  }
  return by_host;
}

} // namespace nacre
