#include "protocol/identity/provider_token.hpp"

#include <algorithm>

#include "config/base64.hpp"
#include "protocol/access/token.hpp"
#include "protocol/identity/provider.hpp"
#include "protocol/identity/provider_claims.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

using namespace std::string_view_literals;

namespace {

constexpr std::string_view invalid_provider_token = phrases::token_invalid;
constexpr std::size_t provider_token_bytes_max = 32 * 1024;
/// The provider's clock may be this far ahead.
constexpr std::int64_t provider_clock_lead_s = 60;

bool is_for_client(const json_value& claims, const oidc_options& opts, token_use::kind use) {
  auto audience = claim_texts(claims["aud"]);
  auto is_listed = [&](const std::string& x) {
    return std::find(audience.begin(), audience.end(), x) != audience.end();
  };
  auto party = claims["azp"].string();
  if (use == token_use::kind::id)
    return is_listed(opts.client_id) && party.value_or(opts.client_id) == opts.client_id;
  auto others = listed_in_option(opts.audiences);
  return use == token_use::kind::access || !opts.checks_audience || is_listed(opts.client_id)
         || party == opts.client_id || std::any_of(others.begin(), others.end(), is_listed);
}

/// Providers sign other tokens with the same keys (RFC 8725 §3.11). Each marks them in its own way.
bool is_for_logins(const json_value& header, const json_value& claims) {
  auto type = header["typ"].string().value_or("");
  for (std::string_view other : {"logout", "secevent", "refresh", "rt+jwt", "dpop+jwt"})
    if (find_ignore_case(type, other) != type.npos)
      return false;
  for (std::string_view claim : {"typ", "tokenType", "TokenType", "token_use", "token_type"})
    for (std::string_view other : {"refresh", "offline", "logout"})
      if (starts_with_ignore_case(claims[claim].string().value_or(""), other))
        return false;
  return !claims["events"];
}

/// @returns an error text, or an empty one
std::string_view check_provider_claims(const json_value& claims, const oidc_options& opts,
                                       std::int64_t now_s, token_use use) {
  auto expires = time_claim(claims["exp"]);
  auto issued = time_claim(claims["iat"]);
  if (!expires || !issued || claims["sub"].string().value_or("").empty())
    return invalid_provider_token;
  if (!same_issuer(claims["iss"].string().value_or(""), opts.issuer))
    return "token has another issuer";
  if (!is_for_client(claims, opts, use.what))
    return "token has another audience";
  if (*expires < now_s)
    return phrases::token_expired;
  if (std::max(*issued, time_claim(claims["nbf"]).value_or(0)) > now_s + provider_clock_lead_s)
    return "token is not valid yet";
  if (use.what == token_use::kind::id && (claims["nonce"] || opts.needs_nonce)
      && claims["nonce"].string() != use.nonce)
    return "token belongs to another login";
  return {};
}

} // namespace

std::variant<std::string, std::string_view>
verify_provider_token(std::string_view token, const std::vector<public_key>& keys,
                      const oidc_options& opts, std::int64_t now_s, token_use use) {
  if (token.size() > provider_token_bytes_max || std::count(token.begin(), token.end(), '.') != 2)
    return invalid_provider_token;
  auto first = token.find('.');
  auto last = token.rfind('.');
  auto header_text = from_base64(token.substr(0, first)).value_or("");
  json_document header(header_text);
  if (!header.root().is_object() || header.root()["crit"])
    return invalid_provider_token;
  auto algorithm = header.root()["alg"].string().value_or("");
  if (!public_key::is_supported(algorithm))
    return "unsupported signature algorithm"sv;
  auto claims_text = from_base64(token.substr(first + 1, last - first - 1)).value_or("");
  json_document document(claims_text);
  auto claims = document.root();
  // First, so that a token for another service never makes the node load keys.
  if (auto error = check_provider_claims(claims, opts, now_s, use); !error.empty())
    return error;
  if (!is_for_logins(header.root(), claims))
    return "token is a logout or refresh token, expected an access token"sv;
  auto key_id = header.root()["kid"].string();
  auto signature = from_base64(token.substr(last + 1)).value_or("");
  if (std::none_of(keys.begin(), keys.end(), [&](auto& key) {
        return (!key_id || key.id().empty() || key.id() == key_id)
               && key.verifies(algorithm, token.substr(0, last), signature);
      }))
    return no_key_verifies;
  return claims_text;
}

std::variant<provider_claims, std::string_view>
read_provider_token(std::string_view token, const std::vector<public_key>& keys,
                    const oidc_options& opts, std::int64_t now_s, token_use use) {
  auto verified = verify_provider_token(token, keys, opts, now_s, use);
  if (auto* error = std::get_if<std::string_view>(&verified))
    return *error;
  auto& claims = std::get<std::string>(verified);
  auto user = user_in_claims({claims}, opts);
  if (auto* error = std::get_if<std::string_view>(&user))
    return *error;
  return provider_claims{std::get<outside_user>(std::move(user)),
                         time_claim(json_document(claims).root()["exp"]).value_or(0)};
}

} // namespace nacre
