#pragma once

#include <algorithm>
#include <cctype>
#include <string>
#include <string_view>

#include "protocol/configs/config_entry.hpp"
#include "protocol/text/text.hpp"

/// How a folder of `nacre export` and `nacre apply` recognises the versions that it may replace.
/// Pure, any thread.
namespace nacre {

inline constexpr std::size_t folder_id_chars = 12;

inline bool is_folder_id(std::string_view text) {
  return text.size() == folder_id_chars
         && std::ranges::all_of(text, [](unsigned char x) { return std::isxdigit(x) != 0; });
}

/// Ends the message of each version. A removal has no message, so it has this as its address.
inline std::string mark_of_folder(std::string_view id) {
  return "[folder " + std::string(id) + ']';
}

inline bool has_folder_mark(const config_version& x, std::string_view id) {
  return x.detail(message_detail).ends_with(mark_of_folder(id));
}

/// A rollback has the MD5 of an earlier version, but another number.
inline std::string seen_version(const config_version& x) {
  return std::to_string(x.number) + ':' + x.md5;
}

/// @param seen see `imported_config::seen`
inline bool is_seen(std::string_view seen, std::string_view version) {
  return std::ranges::contains(split(seen, ','), version);
}

} // namespace nacre
