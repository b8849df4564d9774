#pragma once

#include <cstdint>
#include <optional>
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
};

/// The error if only the signature is wrong. The provider may have a new key.
inline constexpr std::string_view no_key_verifies = "Invalid signature";

/// Checks form, issuer, audience, times and signature of a token.
/// @param nonce set for the ID token of a login in a browser
/// @returns the claims, or a constant error text
std::variant<provider_claims, std::string_view>
read_provider_token(std::string_view token, const std::vector<public_key>& keys,
                    const oidc_options& opts, std::int64_t now_s,
                    std::optional<std::string_view> nonce = std::nullopt);

} // namespace nacre
