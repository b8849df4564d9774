#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nacre {

/// Converts the code page of Chinese Windows to UTF-8. Nothing if the text isn't GBK. Pure, any
/// thread.
std::optional<std::string> from_gbk(std::string_view text);

} // namespace nacre
