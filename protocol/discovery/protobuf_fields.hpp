#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Fields in protobuf's wire format. A message is its fields, one after another, so encoded parts
/// can be shared and joined without parsing them again.
namespace nacre::protobuf {

inline std::string varint(std::uint64_t x) {
  std::string out;
  for (; x >= 0x80; x >>= 7)
    out += static_cast<char>(x | 0x80);
  return out += static_cast<char>(x);
}

/// An integer or an enumeration.
inline std::string number(std::uint64_t field, std::uint64_t x) {
  return varint(field << 3) + varint(x);
}

/// The start of a text or a message, which `more_bytes` follow.
inline std::string start(std::uint64_t field, std::string_view content, std::size_t more_bytes) {
  return (varint(field << 3 | 2) + varint(content.size() + more_bytes)).append(content);
}

/// A text or a message.
inline std::string bytes(std::uint64_t field, std::string_view content) {
  return start(field, content, 0);
}

/// A `google.protobuf.Any`.
inline std::string any(std::uint64_t field, std::string_view type_url, std::string_view message) {
  return bytes(field, bytes(1, type_url) + bytes(2, message));
}

} // namespace nacre::protobuf
