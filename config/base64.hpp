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

/// Nacos' documentation, manifests and old releases contain these keys, plain or in Base64.
inline constexpr std::string_view public_token_keys[] = {
  "SecretKey012345678901234567890123456789012345678901234567890123456789",
  "ThisIsMyCustomSecretKey012345678",
  "ThisIsCustomSecretKey0InItsVerySafe",
};

/// Whether everyone knows this key. Guides also have the first one in other lengths.
bool is_public_token_key(std::string_view text);

/// Decodes a key for tokens as Nacos' settings contain it. Returns nothing if it is invalid or too
/// short.
std::optional<std::string> decode_token_key(std::string_view base64);

} // namespace nacre
