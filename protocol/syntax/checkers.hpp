#pragma once

#include <cstddef>
#include <string_view>

#include "protocol/syntax/check_syntax.hpp"

/// The checkers of the formats, and what they share. They get a text without a byte order mark.
namespace nacre::syntax {

verdict check_yaml(std::string_view text, const time_limit& is_over);
verdict check_json(std::string_view text, const time_limit& is_over);
verdict check_xml(std::string_view text, const time_limit& is_over);
verdict check_properties(std::string_view text, const time_limit& is_over);

inline constexpr verdict gave_up{.what = verdict::kind::unchecked};

/// Spring reads what is at this byte of `text`, but our parser can't continue there.
verdict gave_up_at(std::string_view text, std::size_t offset);

/// A mistake at this byte of `text`, or at its end.
verdict broken_at(std::string_view text, std::size_t offset, std::string_view reason);

/// The byte at `i`, except that the escape of a surrogate, such as `\uD83D`, reads as `\uE83D`.
/// Java accepts all surrogates, but libyaml none, and RapidJSON only pairs.
inline char byte_without_surrogates(std::string_view text, std::size_t i) {
  char c = text[i];
  bool is_surrogate = (c == 'd' || c == 'D') && i >= 2 && text[i - 1] == 'u' && text[i - 2] == '\\'
                      && text.substr(i + 1, 1).find_first_of("89abcdefABCDEF") == 0;
  return is_surrogate ? static_cast<char>(c + 1) : c;
}

/// Whether a byte of UTF-8 is the first one of a character.
inline bool starts_character(char c) { return (static_cast<unsigned char>(c) & 0xC0u) != 0x80u; }

} // namespace nacre::syntax
