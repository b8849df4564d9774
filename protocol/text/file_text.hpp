#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nacre {

/// The text of a file as UTF-8. Converts UTF-16 if a byte order mark says so. Nothing if the
/// encoding isn't certain, or if the file contains no text. Pure, any thread.
std::optional<std::string> file_text(std::string bytes);

/// Windows editors write this mark at the start of UTF-8 files. Properties and JSON can't contain
/// it.
inline std::string_view without_byte_order_mark(std::string_view text) {
  constexpr std::string_view mark = "\xEF\xBB\xBF";
  return text.substr(text.starts_with(mark) ? mark.size() : 0);
}

} // namespace nacre
