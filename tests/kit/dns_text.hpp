#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/network_list.hpp"
#include "protocol/text/text.hpp"

/// DNS as a client sees it. Shares no code with the server.
namespace nacre::test {

inline std::string two_bytes(std::size_t x) {
  return {static_cast<char>(x >> 8), static_cast<char>(x)};
}

/// @param edns_bytes 0 for a query without EDNS
inline std::string dns_query_of(std::string_view name, std::size_t type,
                                std::size_t edns_bytes = 0) {
  auto out = two_bytes(7) + two_bytes(0x0100) + two_bytes(1) + std::string(4, '\0')
             + two_bytes(edns_bytes ? 1 : 0);
  for (auto label : split(name, '.'))
    out.append(1, static_cast<char>(label.size())).append(label);
  out += '\0' + two_bytes(type) + two_bytes(1);
  if (edns_bytes)
    out += '\0' + two_bytes(41) + two_bytes(edns_bytes) + std::string(6, '\0');
  return out;
}

/// A response. The constructor throws `std::exception` unless it is well-formed.
class read_response {
public:
  explicit read_response(std::string_view message) : message_(message) {
    number(2);
    auto flags = number(2), questions = number(2), records = number(2), authorities = number(2),
         additional = number(2);
    require((flags & 0x8080) == 0x8000 && questions <= 1);
    code = flags & 0xF;
    is_truncated = (flags & 0x0200) != 0;
    for (; questions > 0; --questions) {
      name();
      number(4);
    }
    for (; records > 0; --records)
      answers.push_back(record());
    for (; authorities > 0; --authorities)
      authority += record();
    for (; additional > 0; --additional)
      require(record() == "OPT");
    require(at_ == message_.size());
  }

  std::size_t code = 0;
  bool is_truncated = false;
  /// As `dig +short` shows them.
  std::vector<std::string> answers;
  std::string authority;

private:
  static void require(bool holds) {
    if (!holds)
      throw std::runtime_error("a malformed response");
  }

  std::size_t number(std::size_t bytes) {
    std::size_t x = 0;
    for (; bytes > 0; --bytes)
      x = x << 8 | static_cast<std::uint8_t>(message_.at(at_++));
    return x;
  }

  std::string name() {
    std::string text;
    for (auto start = at_, size = number(1); size != 0; size = number(1)) {
      if (size >= 0xC0) {
        auto target = (size & 0x3F) << 8 | number(1);
        require(target < start);
        auto after = std::exchange(at_, target);
        text += name();
        at_ = after;
        break;
      }
      require(size < 64);
      text.append(message_.substr(at_, size)) += '.';
      at_ += size;
    }
    require(text.size() < 255);
    return text;
  }

  std::string record() {
    auto owner = name();
    auto type = number(2);
    number(2);
    auto ttl = number(4), size = number(2), end = at_ + size;
    std::string text;
    if (type == 1 || type == 28) {
      ip_address x{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
      for (std::size_t i = type == 1 ? 12 : 0; i < x.size(); ++i)
        x[i] = static_cast<std::uint8_t>(number(1));
      text = ip_text(x);
    } else if (type == 33 || type == 2) {
      for (int i = 0; type == 33 && i < 3; ++i)
        text += std::to_string(number(2)) + ' ';
      text += name();
    } else if (type == 6) {
      name();
      name();
      at_ += 20;
      text = "SOA " + owner;
    } else {
      require(type == 13 || type == 41);
      code |= type == 41 ? ttl >> 24 << 4 : 0;
      text = type == 41 ? "OPT" : "HINFO";
      at_ = end;
    }
    require(at_ == end);
    return text;
  }

  std::string_view message_;
  std::size_t at_ = 0;
};

} // namespace nacre::test
