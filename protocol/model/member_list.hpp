#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace nacre {

/// The members in the text of a `cluster.conf`, a `nacos.member.list` or an address server: lines
/// of `host[:port]`, which may contain several separated by commas. `#` starts a comment (Nacos
/// `MemberUtil.readServerConf`).
struct member_list {
  /// `host:port`, sorted, each member once; IPv6 in brackets.
  std::vector<std::string> addresses;
  /// Entries that are not an address. The others are valid nevertheless.
  std::vector<std::string> unreadable;
};

/// Parses a member list. Pure, any thread.
member_list parse_member_list(std::string_view text, std::uint16_t default_port);

/// The one spelling that all spellings of a member's address share: `host:port` in lower case,
/// without a final dot, with IP addresses in their shortest form, IPv6 in brackets, and
/// IPv4-mapped IPv6 as IPv4. Compare members by it. Names are not resolved. Pure, any thread.
std::string normalized_address(std::string_view address);

/// Whether both are spellings of one member's address. Pure, any thread.
bool same_address(std::string_view a, std::string_view b);

/// Whether two entries of a member list are different nodes, even if they lead to the same one.
/// Two host names only do that while a name server returns an old address. Pure, any thread.
bool are_different_hosts(std::string_view a, std::string_view b);

} // namespace nacre
