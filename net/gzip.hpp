#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "protocol/nacos/message_body.hpp"

/// Compression of messages and pages. Pure, any thread.
namespace nacre {

std::string gzip_packed(std::string_view bytes);

/// Returns one gzip stream that shares the compressed form of the middle part. The other two parts
/// stay uncompressed, so this takes nearly no time. @pre `body.is_deflated()`
message_body gzip_packed_parts(const message_body& body);

/// Decompresses `bytes`. Returns nothing if they are not exactly one gzip stream, or contain more
/// than `bytes_max` bytes.
/// @param is_too_large if not null, set to whether the result exceeds `bytes_max`
std::optional<std::string> gzip_unpacked(std::string_view bytes, std::size_t bytes_max,
                                         bool* is_too_large = nullptr);

/// Whether a list of encodings, such as `Accept-Encoding` without weights, contains this one.
/// Ignores case.
bool names_encoding(std::string_view list, std::string_view encoding);

} // namespace nacre
