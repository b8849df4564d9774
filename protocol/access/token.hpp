#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// Tokens in Nacos' format: JSON Web Tokens (RFC 7519), signed with HMAC. Nodes of both kinds
/// accept each other's tokens if they have the same key. Pure, any thread.
namespace nacre {

class json_value;

struct token_claims {
  /// The name of a local user, or the identity of an outside user.
  std::string user;
  /// When the token expires, in seconds since 1970.
  std::int64_t expires_s = 0;
  /// When the token was issued. Tokens of Nacos nodes don't contain it.
  std::optional<std::int64_t> issued_s{};
  /// See `password_mark`. Usually empty.
  std::string mark{};
  /// The Raft group of the issuer, and the user's `tokens_from_s` as the issuer knew it. Its data
  /// may have been outdated, so the time of issue doesn't show which password it has checked.
  std::string group{};
  std::optional<std::int64_t> password_from_s{};
};

/// Ties a token to one password of one user. The hash has a random salt, so the result reveals
/// nothing.
std::string password_mark(std::string_view password_hash);

/// Reads a claim with seconds since 1970. Nothing if it is missing or invalid.
std::optional<std::int64_t> time_claim(const json_value& x);

/// Whether the token claims to be in this format. Otherwise, it may be one of an OIDC provider.
bool has_nacos_header(std::string_view token);

/// A new random key. @throws std::runtime_error if the system has no random numbers
std::string make_token_key();

/// Creates a token. The length of `key` decides which of the three hash functions signs the token,
/// as in Nacos.
std::string make_token(const token_claims& claims, std::string_view key);

/// Checks form, signature and expiry of a token.
/// @param keys the token may be signed with any of them
/// @returns the claims, or Nacos' error text
std::variant<token_claims, std::string_view>
read_token(std::string_view token, const std::vector<std::string>& keys, std::int64_t now_s);

} // namespace nacre
