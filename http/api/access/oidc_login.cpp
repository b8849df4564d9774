// /v1/auth/oidc: the login of the web console at an OIDC provider.
// docs/operations/company-logins.md has the steps.
#include "actors/messages/access.hpp"
#include "config/service_url.hpp"
#include "http/api/access/access_call.hpp"
#include "http/api/access/login.hpp"
#include "http/api/api_topics.hpp"
#include "http/api/spring_parameters.hpp"
#include "protocol/access/crypto.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view oidc_callback_path = "/v1/auth/oidc/callback";
constexpr std::size_t oidc_parameter_bytes_max = 4'096;

void require_oidc(const http_call& c) {
  if (!c.context().options.access.uses_oidc())
    c.refuse(result_code::resource_not_found, "no OIDC provider is configured", 404);
}

std::string oidc_parameter(const http_call& c, std::string_view key) {
  auto value = required_text(c, key);
  if (value.size() > oidc_parameter_bytes_max)
    c.refuse(result_code::parameter_validate_error, std::string(key) + " is too long");
  return value;
}

/// Only the browser knows the address of the node behind a proxy. The provider accepts only those
/// that are registered there.
std::string redirect_uri_of(const http_call& c) {
  auto uri = oidc_parameter(c, "redirectUri");
  if (!parse_web_url(uri) || !uri.ends_with(oidc_callback_path))
    c.refuse(result_code::parameter_validate_error,
             "redirectUri must be a URL that ends with " + std::string(oidc_callback_path));
  return uri;
}

std::int64_t seconds_of_call(const http_call& c) {
  return to_ms(c.context().clock.agreed()) / 1000;
}

/// The path is relative, so that it works on both ports and behind any prefix. Browsers don't send
/// the part after `#` to servers.
reply open_console_for_oidc(const http_call& c, const std::string& parameters) {
  reply x;
  x.status = 302;
  x.more_headers = c.request.uri.ends_with('/') ? "Location: ../" : "Location: ";
  x.more_headers += "../../../#oidc?" + parameters
                    + "\r\nCache-Control: no-store\r\nReferrer-Policy: no-referrer\r\n";
  return x;
}

std::optional<reply> show_oidc_config(http_call& c) {
  auto& opts = c.context().options.access;
  json_writer out;
  out.begin_object().field("enabled", opts.uses_oidc()).field("authType", opts.type).end_object();
  return c.value(out);
}

std::optional<reply> open_oidc_login(http_call& c) {
  require_oidc(c);
  return open_console_for_oidc(c, "start");
}

std::optional<reply> start_oidc_login(http_call& c) {
  require_oidc(c);
  auto attempt = start_attempt(redirect_uri_of(c), random_secret(), seconds_of_call(c));
  auto& endpoints = c.context().access.provider.get().view->endpoints;
  if (endpoints.login_url.empty())
    return done_reply(c.speaks, {ec::unavailable, "the OIDC provider can't be used or has no login "
                                                  "page, see the node's log"});
  json_writer out;
  out.begin_object()
    .field("url", login_page_url(attempt, endpoints, c.context().options.access.oidc))
    .field("attempt", attempt.secret)
    .end_object();
  return c.value(out);
}

std::optional<reply> return_from_provider(http_call& c) {
  require_oidc(c);
  std::string parameters;
  for (std::string key : {"code", "state", "error"})
    if (c.params.find(key))
      parameters +=
        (parameters.empty() ? "" : "&") + key + '=' + url_encoded(oidc_parameter(c, key));
  return open_console_for_oidc(c, parameters);
}

std::optional<reply> finish_oidc_login(http_call& c) {
  require_oidc(c);
  login_attempt attempt{oidc_parameter(c, "attempt"), redirect_uri_of(c)};
  auto code = oidc_parameter(c, "code");
  if (!same_secret(oidc_parameter(c, "state"), attempt.state()))
    c.refuse(result_code::access_denied, "the login was started in another browser", 403);
  if (attempt.has_expired(seconds_of_call(c)))
    c.refuse(result_code::access_denied, "the login has taken too long", 403);
  auto answer = c.later([node = c.env.context, how = c.speaks](const outcome& result) {
    return result.ok() ? login_reply(*node, how, result.text, result) : done_reply(how, result);
  });
  caf::anon_send(c.context().access.oidc.get(),
                 redeem_code{std::move(attempt), std::move(code), std::string(c.request.remote_ip),
                             std::move(answer)});
  return std::nullopt;
}

} // namespace

std::vector<api_call> oidc_calls() {
  using enum http_method;
  using enum api_style;
  return {
    {get, "/v1/auth/oidc/config", user_api, show_oidc_config, v1, open_to_all, cost::small,
     "Says whether an OIDC provider is configured"},
    {get, "/v1/auth/oidc/login", user_api, open_oidc_login, v1, open_to_all, cost::small,
     "Opens the web console, which starts the login at the provider"},
    {post, "/v1/auth/oidc/login", user_api, start_oidc_login, v1, open_to_all, cost::small,
     "Starts a login, and returns the page of the provider"},
    {get, oidc_callback_path, user_api, return_from_provider, v1, open_to_all, cost::small,
     "Passes the answer of the provider on to the web console"},
    {post, oidc_callback_path, user_api, finish_oidc_login, v1, open_to_all, cost::small,
     "Returns a token for the code of the provider"},
  };
}

} // namespace nacre
