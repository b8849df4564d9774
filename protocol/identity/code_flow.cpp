#include "protocol/identity/code_flow.hpp"

#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::int64_t attempt_lifetime_s = 900;

std::string derived_from_attempt(const login_attempt& x, std::string_view purpose) {
  return to_base64url(hmac(std::string(purpose) + ' ' + x.redirect_uri, x.secret));
}

} // namespace

std::string login_attempt::state() const { return derived_from_attempt(*this, "state"); }
std::string login_attempt::nonce() const { return derived_from_attempt(*this, "nonce"); }
std::string login_attempt::verifier() const { return derived_from_attempt(*this, "verifier"); }

bool login_attempt::has_expired(std::int64_t now_s) const {
  return parse_int64(std::string_view(secret).substr(0, secret.find('.'))).value_or(0) < now_s;
}

login_attempt start_attempt(std::string redirect_uri, std::string_view random, std::int64_t now_s) {
  return {std::to_string(now_s + attempt_lifetime_s).append(".").append(random),
          std::move(redirect_uri)};
}

std::string login_page_url(const login_attempt& x, const provider_endpoints& endpoints,
                           const oidc_options& opts) {
  auto url = endpoints.login_url;
  url += !url.contains('?') ? '?' : '&';
  return url + "response_type=code&client_id=" + url_encoded(opts.client_id)
         + "&redirect_uri=" + url_encoded(x.redirect_uri) + "&scope=" + url_encoded(opts.scope)
         + "&state=" + x.state() + "&nonce=" + x.nonce()
         + "&code_challenge_method=S256&code_challenge=" + to_base64url(sha256_of(x.verifier()));
}

provider_request code_request(const login_attempt& x, std::string code,
                              const provider_endpoints& endpoints, const oidc_options& opts) {
  provider_request request{endpoints.token_url};
  request.form = {{"grant_type", "authorization_code"},
                  {"code", std::move(code)},
                  {"redirect_uri", x.redirect_uri},
                  {"code_verifier", x.verifier()}};
  if (!opts.client_secret.empty() && !endpoints.wants_secret_in_form) {
    request.authorization =
      "Basic " + padded_base64(url_encoded(opts.client_id) + ':' + url_encoded(opts.client_secret));
    return request;
  }
  request.form.emplace_back("client_id", opts.client_id);
  if (!opts.client_secret.empty())
    request.form.emplace_back("client_secret", opts.client_secret);
  return request;
}

} // namespace nacre
