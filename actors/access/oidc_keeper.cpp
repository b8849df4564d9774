#include "actors/access/oidc_keeper.hpp"

#include <algorithm>
#include <utility>

#include "actors/access/outside_accounts.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"
#include "protocol/identity/provider_claims.hpp"
#include "protocol/identity/provider_token.hpp"
#include "protocol/text/counted.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Anybody can send a token with an unknown key, so loads are at least this far apart.
constexpr milliseconds key_load_distance{1'000};
constexpr milliseconds key_load_retry{5'000};
/// Without logins, the node wouldn't notice when the provider fails.
constexpr milliseconds provider_check_interval{30'000};
/// A token that the newest keys don't verify causes no further load for this long.
constexpr milliseconds unverified_token_kept_for{60'000};

constexpr std::size_t access_token_bytes_max = 32 * 1024;
constexpr std::size_t tokens_waiting_max = 1'000;
constexpr std::size_t exchanging_addresses_max = 16;
constexpr std::size_t exchanges_per_address_max = 8;

constexpr auto provider_unusable = "the OIDC provider can't be used, see the node's log";

/// Empty if the request has succeeded.
std::string provider_problem(const server_response& x) {
  return !x.problem.empty() || x.status == 200 ? x.problem : "status " + std::to_string(x.status);
}

bool is_outage(const server_response& x) { return !x.problem.empty() || x.status >= 500; }

bool fits_into_header(std::string_view token) {
  return !token.empty() && token.size() <= access_token_bytes_max
         && std::ranges::all_of(token, [](char c) { return c > ' ' && c < 0x7F; });
}

/// The reason in an error of the token endpoint (RFC 6749 §5.2).
std::string reason_of_provider(const json_value& answer, const oidc_options& opts) {
  auto reason = shortened(answer["error"].string().value_or("no reason"), 64);
  auto description = answer["error_description"].string().value_or("");
  bool has_secret = !opts.client_secret.empty() && description.contains(opts.client_secret);
  return description.empty() || has_secret ? reason : reason + ", " + shortened(description, 300);
}

milliseconds keys_lifetime(const oidc_options& opts) {
  return std::chrono::seconds(opts.keys_seconds);
}

} // namespace

template <class Message>
void oidc_keeper_state::ask(provider_request request, Message message) {
  context->access.servers->ask_provider(
    std::move(request), [me = caf::actor_cast<oidc_keeper_actor>(self),
                         message = std::move(message)](server_response answer) mutable {
      message.answer = std::move(answer);
      caf::anon_send(me, std::move(message));
    });
}

void oidc_keeper_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  if (context->access.servers && context->options.access.uses_oidc())
    load_when_due();
}

// --- keys ---

void oidc_keeper_state::on(check_token& msg) {
  wait_for_keys({std::move(msg.token), std::nullopt, std::move(msg.answer)});
}

void oidc_keeper_state::wait_for_keys(waiting_token x) {
  if (waiting.size() >= tokens_waiting_max)
    return complete(x.answer, {ec::unavailable, "too many requests wait for the keys of the OIDC "
                                                "provider, please try again"});
  waiting.push_back(std::move(x));
  load_when_due();
}

void oidc_keeper_state::on(const timer_fired& msg) {
  if (next_load.rings(msg))
    load_when_due();
}

void oidc_keeper_state::load_when_due() {
  if (is_loading)
    return;
  auto& opts = context->options.access.oidc;
  auto now = context->clock.steady();
  auto pause = !waiting.empty()   ? key_load_distance
               : !problem.empty() ? key_load_retry
                                  : std::min(keys_lifetime(opts), provider_check_interval);
  if (load_started && now < *load_started + pause)
    return next_load.set(self, *load_started + pause, now);
  is_loading = true;
  load_started = now;
  served = std::exchange(waiting, {});
  ask({discovery_url(opts.issuer)}, discovery_answered{});
}

void oidc_keeper_state::on(const discovery_answered& msg) {
  auto& issuer = context->options.access.oidc.issuer;
  if (auto why = provider_problem(msg.answer); !why.empty())
    return finish_loading(discovery_url(issuer) + ": " + why);
  auto found = read_discovery(msg.answer.body, issuer, context->options.access.oidc.allows_http);
  if (!found)
    return finish_loading(found.error());
  auto& endpoints = *found;
  bool are_keys_recent =
    context->clock.steady() < keys_loaded + keys_lifetime(context->options.access.oidc);
  if (served.empty() && problem.empty() && are_keys_recent
      && endpoints == context->access.provider.get().view->endpoints)
    return finish_loading({});
  keys_loaded = load_started.value_or(never);
  ask({endpoints.keys_url}, keys_answered{endpoints});
}

void oidc_keeper_state::on(const keys_answered& msg) {
  if (auto why = provider_problem(msg.answer); !why.empty())
    return finish_loading(msg.endpoints.keys_url + ": " + why);
  if (!json_document(msg.answer.body).root()["keys"].is_array())
    return finish_loading(msg.endpoints.keys_url + ": the answer is not a key set");
  // A new view makes all threads verify their tokens again.
  auto& provider = context->access.provider;
  if (msg.answer.body != keys_text || msg.endpoints != provider.get().view->endpoints) {
    keys_text = msg.answer.body;
    auto view =
      std::make_shared<const provider_view>(provider_view{msg.endpoints, read_key_set(keys_text)});
    provider.set(std::make_shared<const provider_version>(provider_version{std::move(view)}));
  }
  finish_loading(provider.get().view->keys.empty() ? msg.endpoints.keys_url + ": no usable key"
                                                   : "");
}

void oidc_keeper_state::note_state(const std::string& why) {
  auto before = std::exchange(problem, with_visible_characters(why));
  if (before.empty() && !problem.empty())
    logs::auth.warn("oidc-fails {}", problem);
  if (!before.empty() && problem.empty())
    logs::auth.info("oidc-works");
  context->access.provider_problem.set(problem);
}

void oidc_keeper_state::finish_loading(const std::string& why) {
  is_loading = false;
  note_state(why);
  auto until = context->clock.steady() + unverified_token_kept_for;
  for (auto& x : std::exchange(served, {})) {
    if (!problem.empty()) {
      complete(x.answer, {ec::unavailable, provider_unusable});
    } else if (x.nonce) {
      check_login_tokens(std::move(x), true);
    } else {
      context->access.outside_logins.add({}, x.token, {}, until);
      complete(x.answer);
    }
  }
  load_when_due();
}

// --- logins in browsers ---

void oidc_keeper_state::on(redeem_code& msg) {
  auto& endpoints = context->access.provider.get().view->endpoints;
  if (endpoints.token_url.empty())
    return complete(msg.answer, {ec::unavailable, provider_unusable});
  auto known = exchanges.find(msg.address);
  if (known == exchanges.end() ? exchanges.size() >= exchanging_addresses_max
                               : known->second >= exchanges_per_address_max)
    return complete(msg.answer, {ec::unavailable, "too many logins wait for the OIDC provider, "
                                                  "please try again"});
  ++exchanges[msg.address];
  auto request = code_request(msg.attempt, msg.code, endpoints, context->options.access.oidc);
  ask(std::move(request), code_answered{std::move(msg)});
}

void oidc_keeper_state::on(code_answered& msg) {
  auto& login = msg.login;
  if (--exchanges[login.address] == 0)
    exchanges.erase(login.address);
  if (is_outage(msg.answer)) {
    note_state(context->access.provider.get().view->endpoints.token_url + ": "
               + provider_problem(msg.answer));
    load_when_due();
    return refuse_login(login.answer, ec::unavailable,
                        "the provider can't be used: " + provider_problem(msg.answer));
  }
  json_document tokens(msg.answer.body);
  auto id_token = tokens.root()["id_token"].string();
  if (msg.answer.status != 200 || !id_token)
    return refuse_login(login.answer, ec::login_refused,
                        "the provider sent no ID token: "
                          + reason_of_provider(tokens.root(), context->options.access.oidc));
  check_login_tokens({std::string(*id_token), login.attempt.nonce(), std::move(login.answer),
                      tokens.root()["access_token"].text()},
                     false);
}

/// Providers put roles and names into the ID token, the access token or `userinfo`.
void oidc_keeper_state::check_login_tokens(waiting_token x, bool has_new_keys) {
  auto provider = context->access.provider.get().view;
  auto verify = [&](const std::string& token, token_use use) {
    return verify_provider_token(token, provider->keys, context->options.access.oidc,
                                 to_ms(context->clock.agreed()) / 1000, use);
  };
  auto id = verify(x.token, {token_use::kind::id, x.nonce.value_or("")});
  if (auto* error = std::get_if<std::string_view>(&id)) {
    if (*error == no_key_verifies && !has_new_keys)
      return wait_for_keys(std::move(x));
    return refuse_login(x.answer, ec::login_refused, std::string(*error));
  }
  std::vector<std::string> claims{std::get<std::string>(std::move(id))};
  auto access = verify(x.access_token, {token_use::kind::access});
  if (auto* json = std::get_if<std::string>(&access)) // it need not be a JWT
    claims.push_back(std::move(*json));
  auto& url = provider->endpoints.userinfo_url;
  if (url.empty() || !fits_into_header(x.access_token))
    return finish_login(claims, x.answer);
  ask({url, "Bearer " + x.access_token}, userinfo_answered{std::move(claims), std::move(x.answer)});
}

void oidc_keeper_state::on(userinfo_answered& msg) {
  auto why = provider_problem(msg.answer);
  if (why.empty() && !json_document(msg.answer.body).root().is_object())
    why = "the answer is not a JSON object";
  if (why.empty()) {
    msg.claims.push_back(std::move(msg.answer.body));
    return finish_login(msg.claims, msg.login);
  }
  if (refusals.admit("userinfo", why, context->clock.steady()))
    logs::auth.warn("oidc-userinfo-failed: {}", with_visible_characters(why));
  // Tokens with a name are enough, and some sites can't reach this endpoint at all.
  auto opts = context->options.access.oidc;
  if (opts.name_claims.empty())
    opts.name_claims = "preferred_username,email";
  if (is_outage(msg.answer) && user_in_claims(msg.claims, opts).index() != 0)
    return complete(msg.login, {ec::unavailable, provider_unusable});
  finish_login(msg.claims, msg.login);
}

void oidc_keeper_state::finish_login(const std::vector<std::string>& claims,
                                     const ticket_ptr& answer) {
  auto found = user_in_claims(claims, context->options.access.oidc);
  if (auto* error = std::get_if<std::string_view>(&found))
    return refuse_login(answer, ec::login_refused, std::string(*error));
  complete(answer, {ec::none, admit_outside_user(*context, std::get<outside_user>(found))});
}

void oidc_keeper_state::refuse_login(const ticket_ptr& answer, ec code, const std::string& why) {
  if (refusals.admit({}, why, context->clock.steady()))
    logs::auth.warn("oidc-login-failed: {}", with_visible_characters(why));
  complete(answer, {code, why});
}

std::string oidc_keeper_state::summary() const {
  if (!context->options.access.uses_oidc())
    return "not configured";
  return problem.empty() ? counted(context->access.provider.get().view->keys.size(), "key")
                         : problem;
}

void oidc_keeper_state::details(json_writer& out) const {
  out.field("keys", context->access.provider.get().view->keys.size())
    .field("waiting", waiting.size() + served.size())
    .field("problem", problem);
}

oidc_keeper_actor::behavior_type
oidc_keeper(oidc_keeper_actor::stateful_pointer<oidc_keeper_state> self, node_context_ptr context,
            start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
