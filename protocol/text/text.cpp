#include "protocol/text/text.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <cstring>
#include <limits>
#include <locale>
#include <sstream>

namespace nacre {

using namespace std::string_view_literals;

namespace {

template <class Number>
std::optional<Number> parse_whole(std::string_view text) {
  if (text.starts_with('+')) {
    text.remove_prefix(1);
    if (text.starts_with('-'))
      return std::nullopt; // only one sign is allowed
  }
  Number value{};
  auto [end, ec] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (ec != std::errc{} || end != text.data() + text.size())
    return std::nullopt;
  return value;
}

} // namespace

bool equal_letters(std::string_view a, std::string_view b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                    [](char x, char y) { return x == y || ascii_lower(x) == ascii_lower(y); });
}

bool starts_with_ignore_case(std::string_view text, std::string_view prefix) {
  return text.size() >= prefix.size() && equals_ignore_case(text.substr(0, prefix.size()), prefix);
}

std::size_t find_ignore_case(std::string_view text, std::string_view part) {
  auto at = std::search(text.begin(), text.end(), part.begin(), part.end(),
                        [](char x, char y) { return x == y || ascii_lower(x) == ascii_lower(y); });
  return at == text.end() && !part.empty() ? text.npos
                                           : static_cast<std::size_t>(at - text.begin());
}

std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  if (text.empty())
    return parts;
  for (;;) {
    auto end = parts.size() + 1 < split_parts_max ? text.find(separator) : text.npos;
    parts.push_back(text.substr(0, end));
    if (end == std::string_view::npos)
      return parts;
    text.remove_prefix(end + 1);
  }
}

bool matches_parts(std::string_view text, std::string_view expression) {
  while (true) {
    auto gap = expression.find(".*");
    auto part = expression.substr(0, gap);
    auto at = text.find(part);
    if (at == std::string_view::npos)
      return false;
    if (gap == std::string_view::npos)
      return true;
    text.remove_prefix(at + part.size());
    expression.remove_prefix(gap + 2);
  }
}

std::optional<host_port> split_host_port(std::string_view text) {
  auto colon = text.rfind(':');
  if (colon == text.npos)
    return std::nullopt;
  auto port = parse_int32(text.substr(colon + 1));
  if (!port || *port < 0 || *port > std::numeric_limits<std::uint16_t>::max())
    return std::nullopt;
  return host_port{text.substr(0, colon), static_cast<std::uint16_t>(*port)};
}

std::string join_host_port(std::string_view host, std::uint16_t port) {
  std::string result(host);
  if (host.find(':') != host.npos)
    result = '[' + result + ']';
  return result + ':' + std::to_string(port);
}

std::string_view without_brackets(std::string_view host) {
  return host.starts_with('[') && host.ends_with(']') ? host.substr(1, host.size() - 2) : host;
}

std::optional<std::int32_t> parse_int32(std::string_view text) {
  return parse_whole<std::int32_t>(text);
}

std::optional<std::int64_t> parse_int64(std::string_view text) {
  return parse_whole<std::int64_t>(text);
}

std::optional<std::int32_t> parse_spring_int(std::string_view text) {
  std::string plain(text);
  std::erase_if(plain, is_space);
  std::string_view digits = plain;
  bool negative = digits.starts_with('-');
  digits.remove_prefix(negative ? 1 : 0);
  if (digits.starts_with("0x") || digits.starts_with("0X"))
    digits.remove_prefix(2);
  else if (digits.starts_with('#'))
    digits.remove_prefix(1);
  else
    return parse_int32(plain);
  std::uint32_t value = 0;
  auto [end, ec] = std::from_chars(digits.data(), digits.data() + digits.size(), value, 16);
  if (ec != std::errc{} || end != digits.data() + digits.size())
    return std::nullopt;
  auto result = negative ? -std::int64_t{value} : std::int64_t{value};
  if (result < std::numeric_limits<std::int32_t>::min()
      || result > std::numeric_limits<std::int32_t>::max())
    return std::nullopt;
  return static_cast<std::int32_t>(result);
}

/// Like Java, rounds to 0 or infinity.
static std::optional<double> parse_decimal(std::string_view text) {
  double value = 0;
#ifdef __cpp_lib_to_chars
  auto [end, ec] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (end != text.data() + text.size() || ec == std::errc::invalid_argument)
    return std::nullopt;
  return ec == std::errc() ? value : std::strtod(std::string(text).c_str(), nullptr);
#else // libc++, with which programs may compile the client
  std::istringstream in{std::string(text)};
  in.imbue(std::locale::classic());
  in >> value;
  bool is_decimal = text.find_first_not_of("0123456789.eE+-") == text.npos;
  return is_decimal && in.eof() && (in || value != 0) ? std::optional(value) : std::nullopt;
#endif
}

std::optional<double> parse_double(std::string_view text) {
  text = trim(text);
  bool negative = !text.empty() && text.front() == '-';
  if (!text.empty() && (text.front() == '-' || text.front() == '+'))
    text.remove_prefix(1);
  double value = 0;
  if (text == "NaN") {
    value = std::numeric_limits<double>::quiet_NaN();
  } else if (text == "Infinity") {
    value = std::numeric_limits<double>::infinity();
  } else {
    if (!text.empty() && (ascii_lower(text.back()) == 'd' || ascii_lower(text.back()) == 'f'))
      text.remove_suffix(1); // the type suffix of Java
    if (text.empty() || !(text.front() == '.' || (text.front() >= '0' && text.front() <= '9')))
      return std::nullopt;
    auto decimal = parse_decimal(text);
    if (!decimal)
      return std::nullopt;
    value = *decimal;
  }

  return negative ? -value : value;
}

bool parse_lenient_bool(std::string_view text) {
  for (auto word : {"true"sv, "on"sv, "yes"sv, "t"sv, "y"sv})
    if (equals_ignore_case(text, word))
      return true;
  return false;
}

std::string url_encoded(std::string_view text) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string result;
  for (unsigned char c : text)
    if (std::isalnum(c) || c == '.' || c == '-' || c == '*' || c == '_')
      result += static_cast<char>(c);
    else if (c == ' ')
      result += '+';
    else
      result.append({'%', digits[c >> 4], digits[c & 15]});
  return result;
}

std::optional<std::string> url_decoded(std::string_view text) {
  std::string result;
  result.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      result += text[i] == '+' ? ' ' : text[i];
      continue;
    }
    unsigned char byte = 0;
    auto digits = text.substr(i + 1, 2);
    auto [end, ec] = std::from_chars(digits.data(), digits.data() + digits.size(), byte, 16);
    if (ec != std::errc{} || digits.size() != 2 || end != digits.data() + 2)
      return std::nullopt;
    result += static_cast<char>(byte);
    i += 2;
  }
  return result;
}

bool is_ascii(std::string_view text) {
  std::uint64_t bits = 0;
  for (std::uint64_t word = 0; text.size() >= sizeof word; text.remove_prefix(sizeof word)) {
    std::memcpy(&word, text.data(), sizeof word);
    bits |= word;
  }
  for (unsigned char c : text)
    bits |= c;
  return (bits & 0x8080808080808080) == 0;
}

std::size_t utf16_length(std::string_view text) {
  if (is_ascii(text))
    return text.size();
  std::size_t n = 0;
  for (unsigned char c : text)
    n += (c & 0xC0u) == 0x80u ? 0 : (c >= 0xF0u ? 2 : 1);
  return n;
}

std::size_t utf8_sequence(std::string_view s, std::size_t i) {
  auto byte = [&](std::size_t k) { return k < s.size() ? static_cast<unsigned char>(s[k]) : 0u; };
  auto tail = [&](std::size_t k) { return (byte(k) & 0xC0u) == 0x80u; };
  auto b = byte(i);
  if (b < 0x80)
    return 1;
  if (b >= 0xC2 && b <= 0xDF)
    return tail(i + 1) ? 2 : 0;
  if (b >= 0xE0 && b <= 0xEF) {
    auto c = byte(i + 1);
    if (!tail(i + 1) || !tail(i + 2) || (b == 0xE0 && c < 0xA0) || (b == 0xED && c > 0x9F))
      return 0;
    return 3;
  }
  if (b >= 0xF0 && b <= 0xF4) {
    auto c = byte(i + 1);
    if (!tail(i + 1) || !tail(i + 2) || !tail(i + 3) || (b == 0xF0 && c < 0x90)
        || (b == 0xF4 && c > 0x8F))
      return 0;
    return 4;
  }
  return 0;
}

void make_valid_utf8(std::string& text) {
  if (is_valid_utf8(text))
    return; // the usual case
  std::string clean;
  for (std::size_t i = 0; i < text.size();) {
    if (auto n = utf8_sequence(text, i); n != 0) {
      clean.append(text, i, n);
      i += n;
    } else {
      clean += "\xEF\xBF\xBD";
      ++i;
    }
  }
  text = std::move(clean);
}

std::string shortened(std::string_view text, std::size_t bytes_max) {
  if (text.size() <= bytes_max)
    return std::string(text);
  auto end = bytes_max;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0u) == 0x80u)
    --end;
  return std::string(text.substr(0, end)) + "…";
}

std::int32_t java_hash(std::string_view text) {
  std::uint32_t h = 0;
  auto add = [&h](std::uint32_t unit) { h = 31 * h + unit; };
  for (std::size_t i = 0; i < text.size();) {
    auto n = utf8_sequence(text, i);
    auto byte = [&](std::size_t k) { return static_cast<unsigned char>(text[i + k]); };
    if (n == 4) {
      std::uint32_t code =
        ((byte(0) & 7u) << 18) | ((byte(1) & 63u) << 12) | ((byte(2) & 63u) << 6) | (byte(3) & 63u);
      code -= 0x10000;
      add(0xD800 + (code >> 10));
      add(0xDC00 + (code & 0x3FF));
    } else if (n == 3) {
      add(((byte(0) & 15u) << 12) | ((byte(1) & 63u) << 6) | (byte(2) & 63u));
    } else if (n == 2) {
      add(((byte(0) & 31u) << 6) | (byte(1) & 63u));
    } else {
      add(byte(0));
    }
    i += std::max<std::size_t>(n, 1);
  }
  return static_cast<std::int32_t>(h);
}

} // namespace nacre
