#include "protocol/identity/provider.hpp"

#include <algorithm>

#include "config/service_url.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

std::string_view bare_issuer(std::string_view x) {
  return x.ends_with('/') ? x.substr(0, x.size() - 1) : x;
}

bool same_issuer(std::string_view a, std::string_view b) {
  return bare_issuer(a) == bare_issuer(b);
}

std::string discovery_url(std::string_view issuer) {
  return std::string(bare_issuer(issuer)) + "/.well-known/openid-configuration";
}

std::expected<provider_endpoints, std::string>
read_discovery(std::string_view json, std::string_view issuer, bool allows_http) {
  json_document document(json);
  auto root = document.root();
  auto text = [&](std::string_view name) { return root[name].text(); };
  if (!same_issuer(text("issuer"), issuer))
    return std::unexpected("the discovery document names the issuer '"
                           + shortened(text("issuer"), 200) + "'");
  provider_endpoints x{text("jwks_uri"), text("authorization_endpoint"), text("token_endpoint")};
  if (x.keys_url.empty())
    return std::unexpected("the discovery document has no jwks_uri");
  auto is_safe = [&](const std::string& endpoint) {
    auto url = parse_web_url(endpoint);
    if (!url || url->uses_tls)
      return url.has_value();
    return !issuer.starts_with("https:") && (allows_http || !crosses_network_unencrypted(*url));
  };
  if (is_safe(text("userinfo_endpoint")))
    x.userinfo_url = text("userinfo_endpoint");
  for (auto* endpoint : {&x.keys_url, &x.login_url, &x.token_url}) {
    if (!endpoint->empty() && !is_safe(*endpoint))
      return std::unexpected(
        "the discovery document has an endpoint that is invalid or has no TLS: "
        + shortened(*endpoint, 200));
  }
  auto methods = root["token_endpoint_auth_methods_supported"].elements();
  auto supports = [&](std::string_view name) {
    return std::ranges::any_of(methods, [&](auto& method) { return method.string() == name; });
  };
  x.wants_secret_in_form = supports("client_secret_post") && !supports("client_secret_basic");
  return x;
}

} // namespace nacre
