#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "config/options.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/access/public_key.hpp"

/// Tokens that an OIDC provider has signed. Pure, any thread.
namespace nacre {

struct provider_claims {
  outside_user user;
  /// In seconds since 1970.
  std::int64_t expires_s = 0;
  std::int64_t issued_s = 0;
};

/// The error if only the signature is wrong. The provider may have a new key.
inline constexpr std::string_view no_key_verifies = "Invalid signature";

/// What a token is for.
struct token_use {
  enum class kind : std::uint8_t {
    /// A program sends it with its requests.
    request,
    /// The ID token of a login in a browser.
    id,
    /// The access token of that login. It comes from the provider itself, so any audience will do.
    access,
  };
  kind what = kind::request;
  /// Only for an ID token.
  std::string_view nonce{};
};

/// Checks form, type, issuer, audience, times and signature of a token.
/// @returns the claims as JSON, or a constant error text
std::variant<std::string, std::string_view>
verify_provider_token(std::string_view token, const std::vector<public_key>& keys,
                      const oidc_options& opts, std::int64_t now_s, token_use use);

/// Verifies a token, and reads its user. @returns the claims, or a constant error text
std::variant<provider_claims, std::string_view>
read_provider_token(std::string_view token, const std::vector<public_key>& keys,
                    const oidc_options& opts, std::int64_t now_s, token_use use = {});

} // namespace nacre
