#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/access/public_key.hpp"

/// The discovery document and the keys of an OIDC provider. Pure, any thread.
namespace nacre {

/// From the discovery document. A provider that only serves machines has only `keys_url`.
struct provider_endpoints {
  std::string keys_url;
  std::string login_url;
  std::string token_url;
  /// The provider only accepts the client's secret in the form, not in a header.
  bool wants_secret_in_form = false;
  /// Empty if there is none that can be used safely.
  std::string userinfo_url{};

  bool operator==(const provider_endpoints&) const = default;
};

/// Empty until the provider has answered.
struct provider_view {
  provider_endpoints endpoints;
  std::vector<public_key> keys;
};

/// The issuer without a slash at its end.
std::string_view bare_issuer(std::string_view x);

/// Compares issuers, and ignores a slash at their ends.
bool same_issuer(std::string_view a, std::string_view b);

std::string discovery_url(std::string_view issuer);

/// @param allows_http whether an issuer without TLS may have such endpoints on other machines
/// @returns the endpoints, or why the document can't be used
std::expected<provider_endpoints, std::string>
read_discovery(std::string_view json, std::string_view issuer, bool allows_http);

} // namespace nacre
