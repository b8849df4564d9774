#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// Reads texts in Base64. The check of the options and the node itself use the same function, so
/// that a key that passes the check works. Pure, any thread.
namespace nacre {

/// Decodes Base64 in both alphabets, with and without `=` at the end. Returns nothing if the text
/// is invalid. Ignores a single digit after the last complete byte, as Nacos does (`Base64Decode`).
std::optional<std::string> from_base64(std::string_view encoded);

/// The shortest key for tokens that Nacos accepts, in bytes.
inline constexpr std::size_t token_key_bytes_min = 32;

/// Nacos' documentation and its old releases contain these keys, so everyone knows them.
inline constexpr std::string_view public_token_keys[] = {
  "SecretKey012345678901234567890123456789012345678901234567890123456789",
  "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=",
};

/// Decodes a key for tokens as Nacos' settings contain it. Returns nothing if it is invalid or too
/// short.
std::optional<std::string> decode_token_key(std::string_view base64);

} // namespace nacre
