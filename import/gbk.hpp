#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nacre {

/// Converts the code page of Chinese Windows to UTF-8. Nothing if the text isn't GBK. Pure, any
/// thread.
std::optional<std::string> from_gbk(std::string_view text);

/// Whether a GBK text only has the Chinese characters and the punctuation of GB 2312.
bool is_gb2312(std::string_view text);

} // namespace nacre
