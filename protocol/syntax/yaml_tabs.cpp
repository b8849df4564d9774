#include "protocol/syntax/yaml_tabs.hpp"

#include <algorithm>

namespace nacre::syntax {

std::size_t yaml_tab_finder::find_through(const scalar& x) {
  auto value = x.begin;
  for (int i = 0; i < x.properties; ++i)
    value = skip_property(value, x.end);
  if (x.written == style::block)
    value = end_of_line(value, x.end);
  if (auto tab = find_before(value); tab != none)
    return tab;
  bool is_plain = x.written == style::plain;
  searched_ = is_plain ? text_.find_first_not_of(" \t", x.end) : x.end;
  if (x.written == style::double_quoted)
    return find_escaped(value, x.end);
  return is_plain ? find_in_indentation(value, x.end) : none;
}

std::size_t yaml_tab_finder::find_before(std::size_t end) const {
  for (auto at = searched_; at < end; ++at) {
    if (text_[at] == '\t')
      return at;
    if (text_[at] == '#')
      at = end_of_line(at, end);
  }
  return none;
}

/// A plain scalar can continue in further lines.
std::size_t yaml_tab_finder::find_in_indentation(std::size_t begin, std::size_t end) const {
  for (auto at = end_of_line(begin, end); at < end; at = end_of_line(at, end)) {
    at = text_.find_first_not_of(" \r\n", at);
    if (at < end && text_[at] == '\t')
      return at;
  }
  return none;
}

std::size_t yaml_tab_finder::find_escaped(std::size_t begin, std::size_t end) const {
  for (auto at = begin; at + 1 < end; ++at)
    if (text_[at] == '\\' && text_[++at] == '\t')
      return at;
  return none;
}

/// Also skips the blanks and comments after it.
std::size_t yaml_tab_finder::skip_property(std::size_t at, std::size_t end) const {
  constexpr auto blanks = " \t\r\n";
  auto part = text_.substr(0, end);
  at = part.find_first_not_of(blanks, part.find_first_of(blanks, at));
  while (at < end && part[at] == '#')
    at = part.find_first_not_of(blanks, end_of_line(at, end));
  return std::min(at, end);
}

std::size_t yaml_tab_finder::end_of_line(std::size_t at, std::size_t end) const {
  return std::min(text_.substr(0, end).find_first_of("\r\n", at), end);
}

} // namespace nacre::syntax
