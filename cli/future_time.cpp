#include "cli/future_time.hpp"

#include <algorithm>
#include <ctime>
#include <utility>

#include "protocol/text/text.hpp"

namespace nacre::cli {

std::optional<std::int64_t> future_time(std::string text, std::int64_t now_ms) {
  constexpr std::pair<char, std::int64_t> units[] = {
    {'s', 1}, {'m', 60}, {'h', 60 * 60}, {'d', 24 * 60 * 60}};
  for (auto [letter, seconds] : units)
    if (text.ends_with(letter)) {
      text.pop_back();
      auto number = parse_int32(text).value_or(0);
      return number > 0 ? std::optional(now_ms + number * seconds * 1'000) : std::nullopt;
    }
  std::replace(text.begin(), text.end(), 'T', ' ');
  for (auto* format : {"%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M"}) {
    std::tm parts{};
    auto* end = strptime(text.c_str(), format, &parts);
    if (!end || *end != '\0')
      continue;
    auto typed = parts;
    parts.tm_isdst = -1;
    std::int64_t at = std::mktime(&parts);
    // `mktime` moves times that don't exist, such as 30 February.
    if (parts.tm_mday == typed.tm_mday && parts.tm_hour == typed.tm_hour)
      return at * 1'000;
  }
  return std::nullopt;
}

} // namespace nacre::cli
