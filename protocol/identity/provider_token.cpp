#include "protocol/identity/provider_token.hpp"

#include <algorithm>
#include <initializer_list>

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

/// Providers name this claim in different ways.
std::string_view client_of(const json_value& claims) {
  for (std::string_view claim : {"azp", "client_id", "cid"})
    if (auto client = claims[claim].string())
      return *client;
  return {};
}

/// Whether a person has logged in to another application, which then got this token.
bool is_login_elsewhere(const json_value& claims, const oidc_options& opts) {
  auto client = client_of(claims);
  // Keycloak can give service accounts a session too.
  bool is_service = claims["sub"].string() == client
                    || equals_ignore_case(claims["preferred_username"].string().value_or(""),
                                          "service-account-" + std::string(client));
  return !client.empty() && client != opts.client_id && !is_service
         && (claims["sid"] || claims["session_state"] || claims["auth_time"]);
}

/// Whether the operator has said that tokens for this audience count.
bool has_listed_audience(const json_value& claims, const oidc_options& opts) {
  auto listed = listed_in_option(opts.audiences);
  return std::ranges::find_first_of(listed, claim_texts(claims["aud"])) != listed.end();
}

/// @returns an error text, or an empty one
std::string_view check_audience(const json_value& claims, const oidc_options& opts,
                                token_use::kind use) {
  constexpr std::string_view other_audience = "token has another audience";
  auto audience = claim_texts(claims["aud"]);
  auto is_listed = [&](const std::string& x) { return std::ranges::contains(audience, x); };
  auto party = claims["azp"].string();
  if (use == token_use::kind::id)
    return is_listed(opts.client_id) && party.value_or(opts.client_id) == opts.client_id
             ? ""
             : other_audience;
  if (use == token_use::kind::access || !opts.checks_audience || has_listed_audience(claims, opts))
    return {};
  if (!is_listed(opts.client_id) && party != opts.client_id)
    return other_audience;
  // Keycloak adds each client at which the user has a role to the audience.
  return is_login_elsewhere(claims, opts) ? "token belongs to a login at another application"
                                          : ""sv;
}

/// Whether the provider has marked the token as one of these kinds.
bool is_marked_as(const json_value& claims, std::initializer_list<std::string_view> kinds) {
  for (std::string_view claim : {"typ", "tokenType", "TokenType", "token_use", "token_type"})
    for (auto kind : kinds)
      if (starts_with_ignore_case(claims[claim].string().value_or(""), kind))
        return true;
  return false;
}

/// An ID token identifies a user, but grants no access (RFC 9068 §4). The type is checked first,
/// because some providers also put the nonce into the access token.
bool is_id_token(const json_value& header, const json_value& claims) {
  auto type = header["typ"].string().value_or("");
  if (find_ignore_case(type, "at+jwt") != type.npos || is_marked_as(claims, {"bearer", "access"}))
    return false;
  return is_marked_as(claims, {"id"}) || claims["at_hash"] || claims["c_hash"]
         || !claims["nonce"].string().value_or("").empty();
}

/// Providers sign other tokens with the same keys (RFC 8725 §3.11). Each marks them in its own way.
bool is_for_logins(const json_value& header, const json_value& claims) {
  auto type = header["typ"].string().value_or("");
  for (std::string_view other : {"logout", "secevent", "refresh", "rt+jwt", "dpop+jwt"})
    if (find_ignore_case(type, other) != type.npos)
      return false;
  return !is_marked_as(claims, {"refresh", "offline", "logout"}) && !claims["events"];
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
  if (auto error = check_audience(claims, opts, use.what); !error.empty())
    return error;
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
  if (token.size() > provider_token_bytes_max || std::ranges::count(token, '.') != 2)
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
  // Dex has no other kind of access token.
  if (use.what == token_use::kind::request && is_id_token(header.root(), claims)
      && !has_listed_audience(claims, opts))
    return "token is an ID token, expected an access token"sv;
  auto key_id = header.root()["kid"].string();
  auto signature = from_base64(token.substr(last + 1)).value_or("");
  if (std::ranges::none_of(keys, [&](auto& key) {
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
  json_document document(claims);
  return provider_claims{std::get<outside_user>(std::move(user)),
                         time_claim(document.root()["exp"]).value_or(0),
                         time_claim(document.root()["iat"]).value_or(0)};
}

} // namespace nacre
