#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "config/network_list.hpp"

/// Queries and responses of DNS (RFC 1035), with EDNS (RFC 6891).
namespace nacre {

enum class dns_type : std::uint16_t {
  a = 1,
  ns = 2,
  soa = 6,
  hinfo = 13,
  aaaa = 28,
  srv = 33,
  opt = 41,
  ixfr = 251,
  axfr = 252,
  any = 255,
};

enum class dns_code : std::uint8_t {
  noerror = 0,
  formerr = 1,
  servfail = 2,
  nxdomain = 3,
  notimp = 4,
  refused = 5,
  badvers = 16,
};

inline constexpr std::size_t dns_udp_bytes_max = 8'192;
inline constexpr std::size_t dns_tcp_bytes_max = 65'535;

/// Replaces each byte in a name that is no letter, digit, hyphen or underscore.
inline constexpr char dns_unusual_byte = '?';

struct dns_query {
  std::uint16_t id = 0;
  std::uint16_t flags = 0;
  /// `noerror` if the query can be answered.
  dns_code fault = dns_code::noerror;
  /// The bytes of name, type and class, in the message. Empty if they can't be read.
  std::string_view question;
  /// In lower case, without a dot at the end.
  std::string name;
  dns_type type{};
  bool is_internet_class = false;
  bool has_edns = false;
  /// The longest response over UDP.
  std::size_t udp_bytes_max = 512;
};

/// @returns nothing if the message gets no response: it is too short, or a response itself
std::optional<dns_query> parse_dns_query(std::string_view message);

/// Writes a response. The names of all records point into its question.
class dns_response {
public:
  /// @param query must outlive this object, like `out`, whose content is replaced
  dns_response(const dns_query& query, std::size_t bytes_max, std::string& out);

  // These add a record for the name of the question. They return false, and add nothing, if it
  // doesn't fit.
  bool add_address(const ip_address& x, std::uint32_t ttl);
  bool add_srv(std::uint16_t weight, std::uint16_t port, std::string_view host, std::uint32_t ttl);
  bool add_ns(std::string_view host, std::uint32_t ttl);
  /// The short answer to a query for all types (RFC 8482).
  bool add_hinfo(std::uint32_t ttl);

  /// Adds the SOA record, as an answer or as the authority for an empty one. Always fits.
  /// @param zone the end of the question's name
  void add_soa(std::string_view zone, std::uint32_t ttl, bool is_answer);

  std::size_t answers() const { return answers_; }
  void remove_answers();

  void finish(dns_code code, bool is_truncated = false);

private:
  /// @returns where the record starts
  std::size_t begin_record(std::size_t name_at, dns_type type, std::uint32_t ttl);
  void end_record(std::size_t start);
  bool end_answer(std::size_t start);

  const dns_query& query_;
  /// Without the room for the record of EDNS.
  const std::size_t bytes_max_;
  std::string& out_;
  std::uint16_t answers_ = 0;
  std::uint16_t authorities_ = 0;
};

} // namespace nacre
