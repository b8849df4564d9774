#include "actors/access/oidc_keeper.hpp"

#include <algorithm>
#include <utility>

#include "config/visible_text.hpp"
#include "protocol/identity/provider_token.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

/// Anybody can send a token with an unknown key, so loads are at least this far apart.
constexpr milliseconds key_load_distance{1'000};
constexpr milliseconds key_load_retry{5'000};
/// A token that the newest keys don't verify causes no further load for this long.
constexpr milliseconds unverified_token_kept_for{60'000};

constexpr std::size_t tokens_waiting_max = 1'000;
constexpr std::size_t exchanging_addresses_max = 16;
constexpr std::size_t exchanges_per_address_max = 8;

constexpr auto provider_unusable = "the OIDC provider can't be used, see the node's log";

/// Empty if the request has succeeded.
std::string provider_problem(const provider_answer& x) {
  return !x.problem.empty() || x.status == 200 ? x.problem : "status " + std::to_string(x.status);
}

} // namespace

template <class Message>
void oidc_keeper_state::ask(provider_request request, Message message) {
  context->access.servers->ask_provider(
    std::move(request), [me = caf::actor_cast<oidc_keeper_actor>(self),
                         message = std::move(message)](provider_answer answer) mutable {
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
                                  : milliseconds(std::chrono::seconds(opts.keys_seconds));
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
  auto found = read_discovery(msg.answer.body, issuer);
  if (auto* why = std::get_if<std::string>(&found))
    return finish_loading(*why);
  auto& endpoints = std::get<provider_endpoints>(found);
  ask({endpoints.keys_url}, keys_answered{endpoints});
}

void oidc_keeper_state::on(const keys_answered& msg) {
  if (auto why = provider_problem(msg.answer); !why.empty())
    return finish_loading(msg.endpoints.keys_url + ": " + why);
  if (!json_document(msg.answer.body).root()["keys"].is_array())
    return finish_loading(msg.endpoints.keys_url + ": the answer is no set of keys");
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

void oidc_keeper_state::finish_loading(const std::string& why) {
  is_loading = false;
  auto before = std::exchange(problem, with_visible_characters(why));
  if (before.empty() && !problem.empty())
    logs::auth.warn("oidc-fails {}", problem);
  if (!before.empty() && problem.empty())
    logs::auth.info("oidc-works");
  auto until = context->clock.steady() + unverified_token_kept_for;
  for (auto& x : std::exchange(served, {})) {
    if (!problem.empty()) {
      complete(x.answer, {ec::unavailable, provider_unusable});
    } else if (x.nonce) {
      finish_login(std::move(x), true);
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
  if (!msg.answer.problem.empty() || msg.answer.status >= 500)
    return refuse_login(login.answer, ec::unavailable,
                        "the provider can't be used: " + provider_problem(msg.answer));
  json_document tokens(msg.answer.body);
  auto id_token = tokens.root()["id_token"].string();
  if (msg.answer.status != 200 || !id_token)
    return refuse_login(login.answer, ec::login_refused,
                        "the provider sent no ID token: "
                          + shortened(tokens.root()["error"].string().value_or("no reason"), 64));
  finish_login({std::string(*id_token), login.attempt.nonce(), std::move(login.answer)}, false);
}

void oidc_keeper_state::finish_login(waiting_token x, bool has_new_keys) {
  auto claims =
    read_provider_token(x.token, context->access.provider.get().view->keys,
                        context->options.access.oidc, to_ms(context->clock.wall()) / 1000, x.nonce);
  if (auto* valid = std::get_if<provider_claims>(&claims))
    return complete(x.answer, {ec::none, context->access.table.identity_of(valid->user)});
  auto error = std::get<std::string_view>(claims);
  if (error == no_key_verifies && !has_new_keys)
    return wait_for_keys(std::move(x));
  refuse_login(x.answer, ec::login_refused, std::string(error));
}

void oidc_keeper_state::refuse_login(const ticket_ptr& answer, ec code, const std::string& why) {
  if (refusals.admit({}, why, context->clock.steady()))
    logs::auth.warn("oidc-login-failed: {}", with_visible_characters(why));
  complete(answer, {code, why});
}

std::string oidc_keeper_state::summary() const {
  if (!context->options.access.uses_oidc())
    return "not configured";
  return problem.empty()
           ? std::to_string(context->access.provider.get().view->keys.size()) + " keys"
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
