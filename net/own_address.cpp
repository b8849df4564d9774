#include "net/own_address.hpp"

#include <algorithm>
#include <climits>
#include <memory>
#include <string_view>
#include <utility>

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>

#include "config/config_error.hpp"
#include "config/join_list.hpp"
#include "config/network_list.hpp"
#include "protocol/model/member_list.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

using texts = std::vector<std::string>;

/// Formats an IP address in normalized form. Omits the zone of link-local addresses, which differs
/// between nodes. Returns an empty text for other address families.
std::string numeric(const sockaddr& address) {
  const auto size = address.sa_family == AF_INET    ? sizeof(sockaddr_in)
                    : address.sa_family == AF_INET6 ? sizeof(sockaddr_in6)
                                                    : 0;
  char text[NI_MAXHOST];
  if (size == 0
      || getnameinfo(&address, static_cast<socklen_t>(size), text, sizeof text, nullptr, 0,
                     NI_NUMERICHOST)
           != 0)
    return {};
  const std::string_view shown = text;
  return std::string(without_brackets(normalized_address(shown.substr(0, shown.find('%')))));
}

/// @param member `host:port`
std::string host_in(std::string_view member) {
  return std::string(without_brackets(member.substr(0, member.rfind(':'))));
}

void add_new(texts& list, std::string text) {
  if (!text.empty() && !std::ranges::contains(list, text))
    list.push_back(std::move(text));
}

texts look_up_exactly(const std::string& host) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM; // otherwise, each address is returned once per socket type
  addrinfo* list = nullptr;
  if (getaddrinfo(host.c_str(), nullptr, &hints, &list) != 0)
    return {};
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> owner(list, freeaddrinfo);
  texts result;
  for (auto x = list; x; x = x->ai_next)
    add_new(result, numeric(*x->ai_addr));
  return result;
}

texts look_up(const std::string& host) {
  const auto addresses = look_up_exactly(host);
  // Names in /etc/hosts have no final dot.
  return addresses.empty() && host.size() > 1 && host.ends_with('.')
           ? look_up_exactly(host.substr(0, host.size() - 1))
           : addresses;
}

texts interface_addresses() {
  ifaddrs* list = nullptr;
  texts result;
  if (getifaddrs(&list) != 0)
    return result;
  const std::unique_ptr<ifaddrs, decltype(&freeifaddrs)> owner(list, freeifaddrs);
  for (auto x = list; x; x = x->ifa_next)
    if (x->ifa_addr)
      add_new(result, numeric(*x->ifa_addr));
  return result;
}

std::string joined(const texts& list) {
  constexpr std::size_t shown_max = 20; // keeps the error readable for a large cluster
  return join_first(shown_max, list, ", ") + (list.size() > shown_max ? ", ..." : "");
}

bool is_any_of(const texts& addresses, const texts& own) {
  return std::ranges::any_of(addresses,
                             [&](const std::string& x) { return std::ranges::contains(own, x); });
}

bool is_loopback(const texts& addresses) {
  return std::ranges::any_of(addresses, [](const std::string& x) { return x.starts_with("127."); });
}

/// The addresses and names that identify this node in a member list.
struct own_identity {
  own_identity(const std::string& server_ip, std::uint16_t port, const host_addresses& hosts)
    : is_set(!server_ip.empty()), port_text(':' + std::to_string(port)), known(hosts) {
    const std::string host(without_brackets(server_ip));
    const auto address = join_host_port(host, port);
    addresses = is_set ? hosts.of(host) : hosts.own;
    exact = is_set ? normalized_address(address) : "";
    description = "this node ("
                  + (is_set ? address : "port " + std::to_string(port) + " on " + joined(hosts.own))
                  + ')';
  }
  /// Whether the address was configured. Otherwise, the addresses of all interfaces count.
  bool is_set;
  std::string port_text;
  texts addresses;
  std::string exact;
  std::string description;
  const host_addresses& known;
};

enum class match : std::uint8_t { own, other, unresolved };

match compare(const own_identity& own, const std::string& member) {
  const auto colon = std::min(member.rfind(':'), member.size());
  if (member.substr(colon) != own.port_text)
    return match::other;
  if (own.is_set && normalized_address(member) == own.exact)
    return match::own;
  const auto its = own.known.of(host_in(member));
  // All of 127.0.0.0/8 leads to this machine, although the interface has only one of the addresses.
  if (is_any_of(its, own.addresses) || (!own.is_set && is_loopback(its)))
    return match::own;
  return its.empty() ? match::unresolved : match::other;
}

} // namespace

std::string first_own_ip() {
  std::string found = "127.0.0.1";
  ifaddrs* list = nullptr;
  if (getifaddrs(&list) != 0)
    return found;
  std::pair best(true, UINT_MAX);
  for (auto x = list; x; x = x->ifa_next) {
    if (!x->ifa_addr || (x->ifa_flags & IFF_UP) == 0 || (x->ifa_flags & IFF_LOOPBACK) != 0)
      continue;
    auto text = numeric(*x->ifa_addr);
    std::pair rank(x->ifa_addr->sa_family == AF_INET6, if_nametoindex(x->ifa_name));
    bool is_link_local = text.starts_with("fe80:");
    if (rank < best && !text.empty() && !is_link_local) {
      best = rank;
      found = std::move(text);
    }
  }
  freeifaddrs(list);
  return found;
}

host_addresses system_addresses() { return {look_up, interface_addresses()}; }

bool may_be_own(const std::string& member, const std::string& server_ip, std::uint16_t port,
                const host_addresses& addresses) {
  return compare({server_ip, port, addresses}, member) != match::other;
}

name_owner owner_of(const std::string& member, const std::string& server_ip,
                    const host_addresses& addresses) {
  const auto found = addresses.of(host_in(member));
  if (found.empty())
    return name_owner::unknown;
  const auto ours = std::ranges::count_if(found, [&](const std::string& x) {
    return is_any_of({x}, addresses.own) || is_loopback({x})
           || x == "::1"                        // also without an interface for IPv6
           || x == without_brackets(server_ip); // it may be the address of a NAT
  });
  return ours == 0 || ours == std::ssize(found) ? name_owner::one_machine
                                                : name_owner::several_machines;
}

std::string own_member(const texts& members, const std::string& server_ip, std::uint16_t port,
                       const host_addresses& addresses) {
  const own_identity own(server_ip, port, addresses);
  texts found, unresolved;
  const bool is_listed =
    own.is_set && std::ranges::any_of(members, [&](auto& x) { return same_address(x, own.exact); });
  for (const auto& member : members) {
    const auto result =
      is_listed && are_different_hosts(member, own.exact) ? match::other : compare(own, member);
    if (result != match::other)
      (result == match::own ? found : unresolved).push_back(member);
  }
  const std::string list = "the member list (" + joined(members) + ") ";
  const std::string remedy = "--server-ip (nacos.server.ip)";
  if (found.empty() && !unresolved.empty())
    throw unresolved_member("one of the members " + joined(unresolved)
                            + " may be this node, but their names can't be resolved");
  if (found.empty())
    throw config_error(list + "does not contain " + own.description
                       + ": add it to the list, or set " + remedy
                       + " to the address by which the list names it");
  if (found.size() > 1)
    throw config_error(
      list + "contains " + own.description + " more than once, as " + joined(found)
      + ": keep one of them"
      + (own.is_set ? "" : ", or, if the others are different nodes, set " + remedy));
  if (own.is_set && normalized_address(found[0]) != own.exact)
    throw config_error(list + "contains " + own.description + " as " + found[0]
                       + ": all nodes must use the same name for it, so set " + remedy + " to "
                       + found[0].substr(0, found[0].rfind(':')));
  return found[0];
}

} // namespace nacre
