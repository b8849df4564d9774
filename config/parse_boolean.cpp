#include "config/parse_boolean.hpp"

#include <algorithm>
#include <cctype>

namespace nacre {

std::optional<bool> parse_boolean(std::string_view text) {
  auto is = [&](std::string_view word) {
    return std::ranges::equal(
      text, word, [](char a, char b) { return std::tolower(static_cast<unsigned char>(a)) == b; });
  };
  for (auto yes : {"true", "on", "yes", "1"})
    if (is(yes))
      return true;
  for (auto no : {"false", "off", "no", "0"})
    if (is(no))
      return false;
  return std::nullopt;
}

} // namespace nacre
