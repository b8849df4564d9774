#include "protocol/syntax/check_syntax.hpp"

#include <algorithm>

#include "protocol/syntax/checkers.hpp"
#include "protocol/text/file_text.hpp"

namespace nacre::syntax {

verdict broken_at(std::string_view text, std::size_t offset, std::string_view reason) {
  verdict found{verdict::kind::broken, 1, 1, reason};
  for (std::size_t i = 0; i < std::min(offset, text.size()); ++i) {
    if (text[i] == '\n' || (text[i] == '\r' && text.substr(i + 1, 1) != "\n")) {
      ++found.line;
      found.column = 1;
    } else if (starts_character(text[i])) {
      ++found.column;
    }
  }
  return found;
}

verdict gave_up_at(std::string_view text, std::size_t offset) {
  auto place = broken_at(text, offset, {});
  place.what = verdict::kind::unchecked;
  return place;
}

verdict check(format of, std::string_view content, const time_limit& is_over) {
  content = without_byte_order_mark(content);
  switch (of) {
    case format::yaml:
      return check_yaml(content, is_over);
    case format::json:
      return check_json(content, is_over);
    case format::xml:
      return check_xml(content, is_over);
    case format::properties:
      return check_properties(content, is_over);
  }
  return gave_up;
}

} // namespace nacre::syntax
