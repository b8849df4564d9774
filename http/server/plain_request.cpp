#include "http/server/plain_request.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <cstring>

#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Whether the text consists of ASCII characters that are not control characters.
bool is_printable(std::string_view text) {
  constexpr std::size_t size = sizeof(std::uint64_t);
  constexpr std::uint64_t each_byte = 0x0101010101010101;
  if (text.size() < size)
    return std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c <= '~'; });
  std::uint64_t found = 0;
  // Eight characters at a time. The highest bit of those that are not allowed gets set.
  auto check = [&](std::size_t at) {
    std::uint64_t x = 0;
    std::memcpy(&x, text.data() + at, size);
    found |= x | (x - ' ' * each_byte) | (x + each_byte);
  };
  for (std::size_t at = 0; at + size < text.size(); at += size)
    check(at);
  check(text.size() - size);
  return (found & 0x80 * each_byte) == 0;
}

/// Removes the next line from `rest`. Returns nothing if it is incomplete, or contains anything but
/// printable ASCII.
std::optional<std::string_view> take_line(std::string_view& rest) {
  auto end = rest.find('\n');
  if (end == rest.npos || end == 0 || rest[end - 1] != '\r')
    return std::nullopt;
  std::string_view line(rest.data(), end - 1);
  rest.remove_prefix(end + 1);
  return is_printable(line) ? std::optional(line) : std::nullopt;
}

/// @returns false if the line is not plain
bool read_request_line(std::string_view line, plain_request& x) {
  constexpr std::string_view version = " HTTP/1.1";
  static constexpr std::pair<std::string_view, http_method> methods[] = {
    {"GET ", http_method::get},
    {"PUT ", http_method::put},
    {"POST ", http_method::post},
    {"DELETE ", http_method::del},
  };
  auto method = std::find_if(std::begin(methods), std::end(methods),
                             [&](auto& known) { return line.starts_with(known.first); });
  if (method == std::end(methods) || !line.ends_with(version))
    return false;
  x.request.method = method->second;
  x.request.method_name = line.substr(0, method->first.size() - 1);
  line.remove_prefix(method->first.size());
  line.remove_suffix(std::min(line.size(), version.size()));
  x.target = line;
  return line.starts_with('/') && !line.contains(' ');
}

/// Whether a header with this name changes how the request must be read.
bool needs_parser(std::string_view name, std::string_view value) {
  if (equals_ignore_case(name, "Connection"))
    return !equals_ignore_case(value, "keep-alive");
  static constexpr std::string_view names[] = {"Expect", "Upgrade", "Proxy-Connection",
                                               "Transfer-Encoding"};
  return std::any_of(std::begin(names), std::end(names),
                     [name](auto known) { return equals_ignore_case(name, known); });
}

/// The characters of a plain header name.
constexpr auto name_characters = [] {
  std::array<bool, 256> result{};
  for (unsigned c = 0; c < result.size(); ++c)
    result[c] =
      (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  return result;
}();

/// @returns false if the text is not a plain number
bool read_length(std::string_view text, std::size_t& length) {
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), length);
  return error == std::errc() && end == text.data() + text.size();
}

/// @param length the value of `Content-Length`, if it has been read
/// @returns false if the line is not plain
bool read_header(std::string_view line, http_request& x, std::optional<std::size_t>& length) {
  auto colon =
    std::find_if_not(line.begin(), line.end(), [](unsigned char c) { return name_characters[c]; });
  if (colon == line.begin() || colon == line.end() || *colon != ':')
    return false;
  std::string_view name(line.begin(), colon);
  auto value = trim({colon + 1, line.end()});
  if (equals_ignore_case(name, "Content-Length"))
    return !length && read_length(value, length.emplace());
  x.set_header(name, value);
  return !needs_parser(name, value);
}

} // namespace

std::optional<plain_request> read_plain_request(std::string_view bytes, std::size_t header_max,
                                                std::size_t body_max) {
  plain_request result;
  auto rest = bytes;
  auto line = take_line(rest);
  if (!line || !read_request_line(*line, result))
    return std::nullopt;
  std::optional<std::size_t> length;
  while ((line = take_line(rest)) && !line->empty())
    if (!read_header(*line, result.request, length))
      return std::nullopt;
  auto head_size = bytes.size() - rest.size();
  auto body_size = length.value_or(0);
  if (!line || head_size > header_max || body_size > body_max || body_size > rest.size())
    return std::nullopt;
  result.request.body = rest.substr(0, body_size);
  result.size = head_size + body_size;
  return result;
}

} // namespace nacre
