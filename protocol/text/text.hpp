#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Text functions. They behave like those of Java where Nacos' responses depend on it. Pure, any
/// thread.
namespace nacre {

/// Like Java's `Character.isWhitespace`, but only for ASCII. Valid names contain no other white
/// space.
inline bool is_space(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }

inline char ascii_lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

inline std::string_view trim(std::string_view text) {
  while (!text.empty() && is_space(text.front()))
    text.remove_prefix(1);
  while (!text.empty() && is_space(text.back()))
    text.remove_suffix(1);
  return text;
}

bool equal_letters(std::string_view a, std::string_view b);

/// Compares the lengths first, because header names rarely have the same one, and then the usual
/// spelling.
inline bool equals_ignore_case(std::string_view a, std::string_view b) {
  return a.size() == b.size() && (a == b || equal_letters(a, b));
}

bool starts_with_ignore_case(std::string_view text, std::string_view prefix);

/// Where `text` contains `part`, or `npos`. Creates no copies, so it is fast for many short texts.
std::size_t find_ignore_case(std::string_view text, std::string_view part);

/// Whether `text` contains only white space.
inline bool is_blank(std::string_view text) { return trim(text).empty(); }

/// A part needs more memory than its separator, so no text may have any number of them.
inline constexpr std::size_t split_parts_max = 100'000;

/// Returns the parts between separators. An empty text has no parts. If there are too many, the
/// last one has the rest of the text.
std::vector<std::string_view> split(std::string_view text, char separator);

/// Matches a simplified regular expression in linear time: splits `expression` at each `.*`, and
/// checks that `text` contains the parts in this order.
bool matches_parts(std::string_view text, std::string_view expression);

struct host_port {
  std::string_view host;
  std::uint16_t port = 0;
};

/// Splits `host:port` at the last colon. Returns nothing if the port is missing or invalid.
std::optional<host_port> split_host_port(std::string_view text);

/// Returns `host:port`, with an IPv6 address in brackets.
std::string join_host_port(std::string_view host, std::uint16_t port);

/// Removes the brackets of an IPv6 address.
std::string_view without_brackets(std::string_view host);

/// Reads a decimal integer with optional sign, like `Integer.parseInt`.
std::optional<std::int32_t> parse_int32(std::string_view text);
std::optional<std::int64_t> parse_int64(std::string_view text);

/// Reads an integer like Spring does for a controller: ignores white space, and accepts hexadecimal
/// numbers such as `0x1F` and `#1F`.
std::optional<std::int32_t> parse_spring_int(std::string_view text);

/// Reads a number like `Double.parseDouble`, but not a hexadecimal one.
std::optional<double> parse_double(std::string_view text);

/// Returns true for `true on yes t y` in upper or lower case, otherwise false (Nacos
/// `ConvertUtils.toBoolean`).
bool parse_lenient_bool(std::string_view text);

/// Decodes `%XX` and `+`, like Java's `URLDecoder`. Returns nothing if an escape is malformed.
std::optional<std::string> url_decoded(std::string_view text);

/// Encodes a text for a URL, like Java's `URLEncoder`.
std::string url_encoded(std::string_view text);

bool is_ascii(std::string_view text);

/// The number of UTF-16 units in a UTF-8 text, which is its length in Java.
std::size_t utf16_length(std::string_view text);

/// The length of the UTF-8 sequence at `i`, or 0 if it is invalid (RFC 3629).
std::size_t utf8_sequence(std::string_view text, std::size_t i);

/// Defined in `valid_utf8.cpp`, because the C++ client does without simdjson.
bool is_valid_utf8(std::string_view text);

/// Replaces invalid UTF-8 by U+FFFD, so that the text can be used in JSON.
void make_valid_utf8(std::string& text);

/// Returns at most `bytes_max` bytes of `text`, without cutting a character in two.
std::string shortened(std::string_view text, std::size_t bytes_max);

/// The hash of a text, as Java's `String.hashCode` computes it.
std::int32_t java_hash(std::string_view text);

} // namespace nacre
