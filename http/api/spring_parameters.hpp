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

/// A required parameter, which may be empty. Keeps blanks, because a password can contain them.
std::string required_text(const http_call& c, std::string_view key);

/// Refuses an invalid value with 400.
[[noreturn]] void refuse_value(const http_call& c, std::string_view complaint);

/// v1 reports invalid values like any other exception.
std::string complaint_v1(std::string_view text);

} // namespace nacre
