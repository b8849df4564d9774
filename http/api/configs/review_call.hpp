#pragma once

#include <string>

#include "http/server/http_call.hpp"

/// Checks and errors that the calls about reviews and drafts share.
namespace nacre {

/// Refuses the request with `{"error":…}`.
[[noreturn]] void refuse_review(unsigned status, std::string_view why);

[[noreturn]] void refuse_without_logins();

/// The user who has logged in. Refuses the request if authentication is off.
access_view::user required_user(const http_call& c);

/// Nothing if the call needs no login.
std::optional<access_view::user> user_of(const http_call& c);

/// The answer to a change that has failed.
reply review_error(const outcome& failed);

} // namespace nacre
