#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/options.hpp"
#include "protocol/identity/provider.hpp"

/// The login in a browser: OIDC's authorization code flow, with PKCE (RFC 7636). Pure, any thread.
namespace nacre {

/// One login in one browser. `state`, `nonce` and the verifier follow from it, so nodes store
/// nothing, and any node can finish the login.
struct login_attempt {
  /// Only the browser has it. The provider never gets it.
  std::string secret;
  /// Where the provider sends the browser afterwards.
  std::string redirect_uri;

  std::string state() const;
  std::string nonce() const;
  std::string verifier() const;

  /// Whether the user has taken too long, or the secret is invalid.
  bool has_expired(std::int64_t now_s) const;
};

/// @param random at least 32 random characters
login_attempt start_attempt(std::string redirect_uri, std::string_view random, std::int64_t now_s);

/// The page of the provider that the browser has to open.
std::string login_page_url(const login_attempt& x, const provider_endpoints& endpoints,
                           const oidc_options& opts);

/// A request to a provider: `POST` with a form, or `GET` without one.
struct provider_request {
  std::string url;
  /// The value of the header `Authorization`, or empty.
  std::string authorization{};
  std::vector<std::pair<std::string, std::string>> form{};
};

/// The request that exchanges a code for tokens.
provider_request code_request(const login_attempt& x, std::string code,
                              const provider_endpoints& endpoints, const oidc_options& opts);

} // namespace nacre
