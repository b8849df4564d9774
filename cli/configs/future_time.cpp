#include "cli/configs/future_time.hpp"

#include <algorithm>
#include <ctime>

#include "protocol/parse_span.hpp"

namespace nacre::cli {

std::optional<std::int64_t> future_time(std::string text, std::int64_t now_ms) {
  // Here, a duration needs a unit.
  if (auto span = parse_span(text); span && (text.back() < '0' || text.back() > '9'))
    return span->count() > 0 ? std::optional(now_ms + span->count()) : std::nullopt;
  std::ranges::replace(text, 'T', ' ');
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
