#pragma once

#include <cstdint>
#include <ctime>
#include <string>
#include <string_view>

namespace nacre {

/// Milliseconds since 1970 in the format of Nacos' servlet container.
std::string iso_time(std::int64_t ms);

/// A time as HTTP headers contain it (RFC 9110 §5.6.7).
std::string http_date(std::time_t time);

/// The `Date` header line for the current second, with its line end. Valid until the next call on
/// the same thread.
std::string_view date_header();

} // namespace nacre
