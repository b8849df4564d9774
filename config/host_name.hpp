#pragma once

#include <cstddef>
#include <string_view>

namespace nacre {

inline constexpr std::size_t host_name_chars_max = 253;

/// Whether `text` consists of labels with 1 to 63 letters, digits and inner hyphens (RFC 1123).
bool is_host_name(std::string_view text);

} // namespace nacre
