#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nacre {

inline constexpr std::string_view mysql_native_plugin = "mysql_native_password";
inline constexpr std::string_view mysql_sha2_plugin = "caching_sha2_password";
inline constexpr std::string_view mysql_sha256_plugin = "sha256_password";
inline constexpr std::string_view mariadb_ed25519_plugin = "client_ed25519";

/// Proves to a MySQL or MariaDB server that the client knows a password, without revealing it.
/// Pure, any thread.
/// @returns nothing if `plugin` needs the password itself: `sha256_password`, unless the password
///   is empty, and all that are not listed above
std::optional<std::string> answer_mysql_challenge(std::string_view plugin,
                                                  std::string_view challenge,
                                                  std::string_view password);

} // namespace nacre
