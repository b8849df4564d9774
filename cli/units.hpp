#pragma once

#include <cstdint>
#include <string>

#include "protocol/text/counted.hpp"
#include "protocol/text/json_reader.hpp"

/// Numbers as people read them.
namespace nacre::cli {

/// `950 ms`, `12 s`, `3 min`, `5 h` or `12 days`.
std::string span_text(std::int64_t ms);

/// Local time, from milliseconds since 1970. `-` for 0.
std::string time_text(std::int64_t ms);

/// A number with this many decimal places.
std::string decimal_text(double x, int places);

/// `1.5 GB`.
std::string bytes_text(std::int64_t bytes);

} // namespace nacre::cli
