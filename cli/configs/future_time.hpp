#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace nacre::cli {

/// Reads a local time such as `2027-01-31 03:00`, with or without seconds, or a duration from now
/// such as `90s`, `15m`, `2h` or `7d`. Times are in milliseconds since 1970.
std::optional<std::int64_t> future_time(std::string text, std::int64_t now_ms);

} // namespace nacre::cli
