#include "protocol/syntax/checkers.hpp"
#include "protocol/syntax/reasons.hpp"

namespace nacre::syntax {

namespace {

constexpr std::size_t properties_bytes_per_poll = 64 << 10;

bool starts_with_four_hex_digits(std::string_view text) {
  return text.size() >= 4
         && text.substr(0, 4).find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
}

} // namespace

// Follows `java.util.Properties`, which accepts everything but a malformed `\u`.
verdict check_properties(std::string_view text, const time_limit& is_over) {
  enum { line_start, comment, entry, escape } in = line_start;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (i % properties_bytes_per_poll == 0 && is_over())
      return gave_up;
    char c = text[i];
    if (in == escape) {
      if (c == 'u' && !starts_with_four_hex_digits(text.substr(i + 1)))
        return broken_at(text, i - 1, reasons::invalid_escape);
      // An escaped line break continues the entry, and may have two bytes.
      if (text.substr(i, 2) != "\r\n")
        in = entry;
    } else if (c == '\n' || c == '\r') {
      in = line_start;
    } else if (in == line_start && (c == '#' || c == '!')) {
      in = comment;
    } else if (in != comment && c != ' ' && c != '\t' && c != '\f') {
      in = c == '\\' ? escape : entry;
    }
  }
  return {};
}

} // namespace nacre::syntax
