#include "protocol/configs/content_search.hpp"

#include <algorithm>

#include "protocol/text/search_text.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::size_t line_chars_max = 200;
/// How many characters a shortened line has before the text.
constexpr std::size_t chars_before = 40;

bool continues_character(char x) { return (static_cast<unsigned char>(x) & 0xC0u) == 0x80u; }

std::string_view first_characters(std::string_view text, std::size_t count) {
  text = text.substr(0, count * 4); // no character is longer than 4 bytes
  std::size_t end = 0;
  for (; end < text.size(); ++end)
    if (!continues_character(text[end]) && count-- == 0)
      break;
  return text.substr(0, end);
}

/// The part of a line that contains the text from `begin` to `end`.
std::string part_around(std::string_view line, std::size_t begin, std::size_t end) {
  if (first_characters(line, line_chars_max).size() < end) {
    for (std::size_t i = 0; i < chars_before && begin > 0; ++i)
      do
        --begin;
      while (begin > 0 && continues_character(line[begin]));
    line.remove_prefix(begin);
  }
  std::string part(first_characters(line, line_chars_max));
  make_valid_utf8(part); // earlier releases stored other encodings too
  return part;
}

std::string with_small_letters(std::string_view text) {
  std::string result(text);
  for (char& c : result)
    c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return result;
}

} // namespace

content_search::content_search(std::string_view wanted) : wanted_(with_small_letters(wanted)) {}

std::size_t content_search::find(std::string_view text) const {
  return find_in_linear_time(with_small_letters(text), wanted_);
}

std::optional<found_line> content_search::line_in(std::string_view content) const {
  auto place = find(content);
  if (place == content.npos)
    return std::nullopt;
  auto before = content.substr(0, place);
  auto begin = before.rfind('\n') + 1; // 0 in the first line
  auto line = content.substr(begin, content.find('\n', begin) - begin);
  if (line.ends_with('\r'))
    line.remove_suffix(1);
  auto lines_before = std::ranges::count(before, '\n');
  return found_line{part_around(line, place - begin, place - begin + wanted_.size()),
                    static_cast<std::size_t>(lines_before) + 1};
}

} // namespace nacre
