#include "protocol/discovery/dns_message.hpp"

#include <algorithm>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t dns_header_bytes = 12;
/// A record without its data, if its name is a pointer.
constexpr std::size_t dns_record_bytes = 12;
/// The record of EDNS without options.
constexpr std::size_t dns_opt_bytes = 11;
constexpr std::size_t dns_internet_class = 1;

namespace dns_flag {
constexpr unsigned response = 0x8000;
constexpr unsigned opcode = 0x7800;
constexpr unsigned authoritative = 0x0400;
constexpr unsigned truncated = 0x0200;
constexpr unsigned recursion_desired = 0x0100;
} // namespace dns_flag

std::uint16_t read_16(std::string_view bytes, std::size_t at) {
  return static_cast<std::uint16_t>(static_cast<std::uint8_t>(bytes[at]) << 8
                                    | static_cast<std::uint8_t>(bytes[at + 1]));
}

void set_16(std::string& out, std::size_t at, std::size_t x) {
  out[at] = static_cast<char>(x >> 8);
  out[at + 1] = static_cast<char>(x);
}

void append_16(std::string& out, std::size_t x) {
  out += static_cast<char>(x >> 8);
  out += static_cast<char>(x);
}

void append_32(std::string& out, std::uint32_t x) {
  append_16(out, x >> 16);
  append_16(out, x);
}

void append_name_pointer(std::string& out, std::size_t to) { append_16(out, 0xC000 | to); }

void append_label(std::string& out, std::string_view label) {
  out += static_cast<char>(label.size());
  out += label;
}

void append_dns_name(std::string& out, std::string_view name) {
  while (!name.empty()) {
    auto label = name.substr(0, name.find('.'));
    append_label(out, label);
    name.remove_prefix(std::min(name.size(), label.size() + 1));
  }
  out += '\0';
}

char usual_in_name(char c) {
  c = ascii_lower(c);
  bool is_usual = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
  return is_usual ? c : dns_unusual_byte;
}

/// @param rest the message after its header
bool read_question(std::string_view rest, dns_query& query) {
  constexpr std::size_t label_bytes_max = 63, name_bytes_max = 255;
  std::size_t at = 0;
  while (at < rest.size() && rest[at] != 0) {
    std::size_t size = static_cast<std::uint8_t>(rest[at]);
    if (size > label_bytes_max || at + size + 2 > std::min(rest.size(), name_bytes_max))
      return false;
    if (at > 0)
      query.name += '.';
    for (char c : rest.substr(at + 1, size))
      query.name += usual_in_name(c);
    at += size + 1;
  }
  if (at + 5 > rest.size())
    return false;
  query.type = static_cast<dns_type>(read_16(rest, at + 1));
  query.is_internet_class = read_16(rest, at + 3) == dns_internet_class;
  query.question = rest.substr(0, at + 5);
  return true;
}

/// @param record the rest of the message
bool read_edns(std::string_view record, dns_query& query) {
  if (record.size() < dns_opt_bytes || record[0] != 0
      || static_cast<dns_type>(read_16(record, 1)) != dns_type::opt
      || read_16(record, 9) != record.size() - dns_opt_bytes)
    return false;
  auto at = dns_opt_bytes;
  while (at + 4 <= record.size()) // code and size of an option
    at += 4 + std::size_t{read_16(record, at + 2)};
  if (at != record.size())
    return false;
  query.has_edns = true;
  query.udp_bytes_max =
    std::clamp<std::size_t>(read_16(record, 3), query.udp_bytes_max, dns_udp_bytes_max);
  if (auto version = record[6]; version != 0)
    query.fault = dns_code::badvers;
  return true;
}

bool read_sections(std::string_view message, dns_query& query) {
  auto additional = read_16(message, 10);
  if (read_16(message, 4) != 1 || read_16(message, 6) != 0 || additional > 1
      || !read_question(message.substr(dns_header_bytes), query))
    return false;
  if (read_16(message, 8) != 0) // only this kind of query has an authority, and it is refused
    return query.type == dns_type::ixfr;
  auto rest = message.substr(dns_header_bytes + query.question.size());
  return additional == 0 ? rest.empty() : read_edns(rest, query);
}

} // namespace

std::optional<dns_query> parse_dns_query(std::string_view message) {
  if (message.size() < dns_header_bytes || (read_16(message, 2) & dns_flag::response) != 0)
    return std::nullopt;
  dns_query query;
  query.id = read_16(message, 0);
  query.flags = read_16(message, 2);
  if ((query.flags & dns_flag::opcode) != 0) {
    query.fault = dns_code::notimp;
  } else if (!read_sections(message, query)) {
    query.fault = dns_code::formerr;
    query.question = {};
  }
  return query;
}

dns_response::dns_response(const dns_query& query, std::size_t bytes_max, std::string& out)
  : query_(query), bytes_max_(bytes_max - (query.has_edns ? dns_opt_bytes : 0)), out_(out) {
  out_.assign(dns_header_bytes, '\0');
  out_ += query.question;
}

std::size_t dns_response::begin_record(std::size_t name_at, dns_type type, std::uint32_t ttl) {
  auto start = out_.size();
  out_.resize(start + dns_record_bytes);
  set_16(out_, start, 0xC000 | name_at);
  set_16(out_, start + 2, static_cast<std::size_t>(type));
  set_16(out_, start + 4, dns_internet_class);
  set_16(out_, start + 6, ttl >> 16);
  set_16(out_, start + 8, ttl);
  return start;
}

void dns_response::end_record(std::size_t start) {
  set_16(out_, start + 10, out_.size() - start - dns_record_bytes);
}

bool dns_response::end_answer(std::size_t start) {
  if (out_.size() > bytes_max_) {
    out_.resize(start);
    return false;
  }
  end_record(start);
  ++answers_;
  return true;
}

bool dns_response::add_address(const ip_address& x, std::uint32_t ttl) {
  std::size_t bytes = is_ipv4(x) ? 4 : x.size();
  auto start = begin_record(dns_header_bytes, bytes == 4 ? dns_type::a : dns_type::aaaa, ttl);
  out_.append(reinterpret_cast<const char*>(x.data() + x.size() - bytes), bytes);
  return end_answer(start);
}

bool dns_response::add_srv(std::uint16_t weight, std::uint16_t port, std::string_view host,
                           std::uint32_t ttl) {
  constexpr std::size_t priority = 0;
  auto start = begin_record(dns_header_bytes, dns_type::srv, ttl);
  append_16(out_, priority);
  append_16(out_, weight);
  append_16(out_, port);
  append_dns_name(out_, host); // RFC 2782 forbids pointers here
  return end_answer(start);
}

bool dns_response::add_ns(std::string_view host, std::uint32_t ttl) {
  auto start = begin_record(dns_header_bytes, dns_type::ns, ttl);
  append_dns_name(out_, host);
  return end_answer(start);
}

bool dns_response::add_hinfo(std::uint32_t ttl) {
  auto start = begin_record(dns_header_bytes, dns_type::hinfo, ttl);
  append_label(out_, "RFC8482");
  append_label(out_, "");
  return end_answer(start);
}

void dns_response::add_soa(std::string_view zone, std::uint32_t ttl, bool is_answer) {
  // Only secondary servers use these, and there are none.
  constexpr std::uint32_t serial = 1, refresh = 3'600, retry = 600, expire = 86'400;
  auto zone_at = dns_header_bytes + query_.name.size() - zone.size();
  auto start = begin_record(zone_at, dns_type::soa, ttl);
  append_name_pointer(out_, zone_at);
  append_label(out_, "hostmaster");
  append_name_pointer(out_, zone_at);
  for (auto x : {serial, refresh, retry, expire, ttl})
    append_32(out_, x);
  end_record(start);
  ++(is_answer ? answers_ : authorities_);
}

void dns_response::remove_answers() {
  out_.resize(dns_header_bytes + query_.question.size());
  answers_ = 0;
}

void dns_response::finish(dns_code code, bool is_truncated) {
  auto number = static_cast<std::uint32_t>(code);
  bool is_authoritative = code == dns_code::noerror || code == dns_code::nxdomain;
  set_16(out_, 0, query_.id);
  set_16(out_, 2,
         dns_flag::response | (query_.flags & (dns_flag::opcode | dns_flag::recursion_desired))
           | (is_authoritative ? dns_flag::authoritative : 0)
           | (is_truncated ? dns_flag::truncated : 0) | (number & 0xF));
  set_16(out_, 4, query_.question.empty() ? 0 : 1);
  set_16(out_, 6, answers_);
  set_16(out_, 8, authorities_);
  if (!query_.has_edns)
    return;
  set_16(out_, 10, 1);
  append_dns_name(out_, "");
  append_16(out_, static_cast<std::size_t>(dns_type::opt));
  append_16(out_, dns_udp_bytes_max);
  append_32(out_, number >> 4 << 24); // the upper bits of the code; version and flags are 0
  append_16(out_, 0);
}

} // namespace nacre
