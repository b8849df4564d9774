#include "protocol/parse_span.hpp"

#include <utility>

#include "protocol/text/text.hpp"

namespace nacre {

std::optional<milliseconds> parse_span(std::string_view text) {
  constexpr std::pair<char, std::int64_t> units[] = {
    {'s', 1}, {'m', 60}, {'h', 60 * 60}, {'d', 24 * 60 * 60}};
  std::int64_t seconds = 1;
  for (auto& [letter, length] : units)
    if (text.ends_with(letter)) {
      text.remove_suffix(1);
      seconds = length;
      break;
    }
  auto number = parse_int32(text);
  if (!number || *number < 0)
    return std::nullopt;
  return milliseconds(*number * seconds * 1'000);
}

} // namespace nacre
