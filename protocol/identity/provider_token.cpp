#include "protocol/identity/provider_token.hpp"

#include <algorithm>

#include "config/base64.hpp"
#include "protocol/access/token.hpp"
#include "protocol/identity/provider.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view invalid_provider_token = "token invalid!";
constexpr std::size_t provider_token_bytes_max = 32 * 1024;
/// The provider's clock may be this far ahead.
constexpr std::int64_t provider_clock_lead_s = 60;

/// Adds the texts of a claim that is a text or a list.
void add_claim_texts(std::vector<std::string>& to, const json_value& claim) {
  for (auto& x : claim.is_array() ? claim.elements() : std::vector{claim})
    if (auto text = x.string())
      to.emplace_back(*text);
}

/// Dots lead into objects, unless a claim has the whole name.
json_value claim_at(const json_value& claims, std::string_view path) {
  if (auto whole = claims[path])
    return whole;
  auto x = claims;
  for (auto name : split(path, '.'))
    x = x[name];
  return x;
}

bool is_for_client(const json_value& claims, const oidc_options& opts, bool is_id_token) {
  std::vector<std::string> audience;
  add_claim_texts(audience, claims["aud"]);
  bool is_listed = std::find(audience.begin(), audience.end(), opts.client_id) != audience.end();
  auto party = claims["azp"].string();
  if (is_id_token)
    return is_listed && party.value_or(opts.client_id) == opts.client_id;
  return is_listed || party == opts.client_id || !opts.checks_audience;
}

/// @returns an error text, or an empty one
std::string_view check_provider_claims(const json_value& claims, const oidc_options& opts,
                                       std::int64_t now_s, std::optional<std::string_view> nonce) {
  auto expires = time_claim(claims["exp"]);
  auto issued = time_claim(claims["iat"]);
  if (!expires || !issued || claims["sub"].string().value_or("").empty())
    return invalid_provider_token;
  if (!same_issuer(claims["iss"].string().value_or(""), opts.issuer))
    return "token has another issuer";
  if (!is_for_client(claims, opts, nonce.has_value()))
    return "token has another audience";
  if (*expires < now_s)
    return "token expired!";
  if (std::max(*issued, time_claim(claims["nbf"]).value_or(0)) > now_s + provider_clock_lead_s)
    return "token is not valid yet";
  if (nonce && (claims["nonce"] || opts.needs_nonce) && claims["nonce"].string() != nonce)
    return "token belongs to another login";
  return {};
}

std::string_view name_in_claims(const json_value& claims, const oidc_options& opts) {
  // Anybody could have entered an address that the provider has not verified.
  bool trusts_email = claims["email_verified"].scalar_text() != "false";
  for (std::string_view claim : {std::string_view(opts.name_claim), {"email"}, {"sub"}})
    if (auto name = claim_at(claims, claim).string().value_or("");
        !name.empty() && (claim != "email" || trusts_email))
      return name;
  return {};
}

std::vector<std::string> groups_in_claims(const json_value& claims, const oidc_options& opts) {
  std::vector<std::string> groups;
  for (auto& claim : {claim_at(claims, opts.roles_claim), claims["realm_access"]["roles"],
                      claims["resource_access"][opts.client_id]["roles"], claims["groups"]})
    add_claim_texts(groups, claim);
  return groups;
}

} // namespace

std::variant<provider_claims, std::string_view>
read_provider_token(std::string_view token, const std::vector<public_key>& keys,
                    const oidc_options& opts, std::int64_t now_s,
                    std::optional<std::string_view> nonce) {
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
    return "unsupported signature algorithm";
  auto claims_text = from_base64(token.substr(first + 1, last - first - 1)).value_or("");
  json_document document(claims_text);
  auto claims = document.root();
  // First, so that a token for another service never makes the node load keys.
  if (auto error = check_provider_claims(claims, opts, now_s, nonce); !error.empty())
    return error;
  auto key_id = header.root()["kid"].string();
  auto signature = from_base64(token.substr(last + 1)).value_or("");
  if (std::none_of(keys.begin(), keys.end(), [&](auto& key) {
        return (!key_id || key.id().empty() || key.id() == key_id)
               && key.verifies(algorithm, token.substr(0, last), signature);
      }))
    return no_key_verifies;
  auto name = name_in_claims(claims, opts);
  if (!is_valid_outside_name(name))
    return "token has no usable user name";
  return provider_claims{{std::string(oidc_prefix).append(name), groups_in_claims(claims, opts)},
                         time_claim(claims["exp"]).value_or(0)};
}

} // namespace nacre
