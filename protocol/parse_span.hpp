#pragma once

#include <optional>
#include <string_view>

#include "protocol/time.hpp"

namespace nacre {

/// Reads a duration such as `90s`, `15m`, `12h` or `7d`. A number without a unit means seconds.
std::optional<milliseconds> parse_span(std::string_view text);

} // namespace nacre
