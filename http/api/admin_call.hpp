#pragma once

#include <optional>
#include <string_view>

#include "http/server/http_call.hpp"

namespace nacre {

/// The response to an admin call: the JSON of an actor, or `{"error":…}`.
reply report_or_error(const outcome& result);

/// Refuses an admin call with status 400 and `{"error":…}`.
[[noreturn]] void refuse_parameter(std::string_view why);

/// Reads a boolean with `parse_boolean`. Refuses other texts, so that a mistyped dry run changes
/// nothing. @returns nothing if the parameter is missing or empty
std::optional<bool> optional_flag(const http_call& c, std::string_view key);

/// The same for the text of a parameter that was already read.
std::optional<bool> flag_in(std::string_view text, std::string_view key);

/// Like `optional_flag`, with the default false.
bool read_flag(const http_call& c, std::string_view key);

/// Reads a service from the parameter `key` (`[group@@]name`), `groupName` and `namespaceId`. Null
/// if `key` is missing.
service_ref named_service(const http_call& c, std::string_view key);

/// The service in `/nacre/admin/services/{[namespace@@]group@@name}/…`.
service_ref service_in_path(const http_call& c);

} // namespace nacre
