#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Cryptographic functions of OpenSSL, for texts. Pure, any thread.
namespace nacre {

enum class hash_function : std::uint8_t { sha256, sha384, sha512 };

/// The HMAC of `text` (RFC 2104), as bytes. @throws std::runtime_error if OpenSSL fails
std::string hmac(std::string_view text, std::string_view key,
                 hash_function hash = hash_function::sha256);

/// The MD5 of `text` in lower-case hexadecimal digits. Only to compare contents, as it is not safe
/// against attackers. @throws std::runtime_error if OpenSSL fails
std::string hex_md5(std::string_view text);

/// The SHA-256 of `text`, as bytes. @throws std::runtime_error if OpenSSL fails
std::string sha256_of(std::string_view text);

/// Base64 with `=` at the end (RFC 4648 §4).
std::string padded_base64(std::string_view bytes);

/// The alphabet of Base64 for URLs (RFC 4648 §5), without `=` at the end.
std::string to_base64url(std::string_view bytes);

/// @throws std::runtime_error if the system has no random numbers
std::string random_bytes(std::size_t size);

/// A new secret of 32 random bytes, in hexadecimal digits. @throws std::runtime_error
std::string random_secret();

/// Compares in constant time, so that the duration doesn't show where the texts differ.
bool same_secret(std::string_view a, std::string_view b);

} // namespace nacre
