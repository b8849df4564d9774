#pragma once

#include <optional>
#include <string_view>

#include "http/server/http_call.hpp"

namespace nacre {

/// The response to an admin call: the JSON of an actor, or `{"error":…}`.
reply report_or_error(const outcome& result);

/// Refuses an admin call with status 400 and `{"error":…}`.
[[noreturn]] void refuse_parameter(std::string_view why);

/// Reads a duration such as `90s`, `15m`, `12h` or `7d`. A number without a unit means seconds.
std::optional<milliseconds> parse_span(std::string_view text);

/// Reads a service from the parameter `key` (`[group@@]name`), `groupName` and `namespaceId`. Null
/// if `key` is missing.
service_ref named_service(const http_call& c, std::string_view key);

} // namespace nacre
