#pragma once

#include <optional>
#include <string>
#include <string_view>

/// Passwords as bcrypt hashes, in the format that Nacos stores. Hashing takes about 50 ms on
/// purpose, so never call this on an I/O or actor thread.
namespace nacre {

/// Hashes a new password. @throws std::runtime_error if the system can't hash or has no random
/// numbers
std::string hash_password(std::string_view password);

/// Whether the password has this hash.
/// @param hash may be empty for an unknown user. The result is false then, but takes as long, so
///             that nobody can find out which users exist
bool matches_password(std::string_view password, std::string_view hash);

/// Whether a text from outside is a bcrypt hash that takes no unusual time to check.
bool is_password_hash(std::string_view text);

/// The password in Nacos' examples and schema files.
inline constexpr std::string_view published_password = "nacos";

/// Whether this is the hash of `published_password` in Nacos' schema files. Takes no time.
inline bool is_published_hash(std::string_view hash) { return hash.starts_with("$2a$10$EuWPZHzz"); }

/// A hash of user and password that is fast to compute, but useless without `key`.
std::string login_digest(std::string_view user, std::string_view password, std::string_view key);

/// Checks a new password. @returns Nacos' error text
std::optional<std::string> check_password(std::string_view password);

} // namespace nacre
