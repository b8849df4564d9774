#pragma once

#include "http/server/http_call.hpp"

/// Parameters that Spring reads for Nacos one by one, instead of Nacos itself or a form. They
/// accept other values, or have other error texts.
namespace nacre {

/// Accepts `true on yes 1` and `false off no 0`, in any case. A missing or blank value means false.
/// Errors are plain text.
bool spring_flag(const http_call& c, std::string_view key);

/// A required integer. Errors are plain text.
std::int32_t spring_int(const http_call& c, std::string_view key);

/// A required parameter of v2, which may be blank.
std::string_view spring_text(const http_call& c, std::string_view key,
                             std::string_view type = "String");

} // namespace nacre
