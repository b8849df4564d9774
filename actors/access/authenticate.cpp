#include "actors/access/authenticate.hpp"

#include <algorithm>
#include <functional>
#include <unordered_map>
#include <utility>

#include "actors/access/first_admin.hpp"
#include "actors/access/local_credential.hpp"
#include "actors/access/outside_accounts.hpp"
#include "actors/cluster/readiness.hpp"
#include "protocol/access/password.hpp"
#include "protocol/access/token.hpp"
#include "protocol/identity/ldap_text.hpp"
#include "protocol/identity/provider_token.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

namespace {

constexpr std::string_view expired = phrases::token_expired;

/// How long another node's slow clock can keep an expired token valid. It covers all time zones.
constexpr std::chrono::hours token_dispute_max{14};

/// Names have at most 50 characters.
constexpr std::size_t name_bytes_max = 200;

/// Tokens whose signature this thread has verified. Verifying takes longer than handling a
/// heartbeat.
template <class Keys>
class verified_tokens {
public:
  /// @param verify returns the claims of a token that is not known, or an error text
  /// @returns the claims, or an error text. Both are valid until the next call
  template <class Verify>
  std::variant<const token_claims*, std::string_view> read(std::string_view token,
                                                           const std::shared_ptr<const Keys>& keys,
                                                           std::int64_t now_s, Verify verify) {
    if (keys_ != keys) {
      clear();
      keys_ = keys;
    }
    auto known = known_.find(token);
    if (known == known_.end()) {
      std::variant<token_claims, std::string_view> claims = verify();
      if (auto* error = std::get_if<std::string_view>(&claims))
        return *error;
      if (known_.size() >= tokens_max || added_bytes_ >= token_bytes_max)
        clear();
      added_bytes_ += token.size();
      known = known_.emplace(token, std::get<token_claims>(std::move(claims))).first;
    }
    if (known->second.expires_s >= now_s)
      return &known->second;
    known_.erase(known);
    return expired;
  }

private:
  static constexpr std::size_t tokens_max = 10'000;
  static constexpr std::size_t token_bytes_max = 16 * 1024 * 1024;

  void clear() {
    known_.clear();
    added_bytes_ = 0;
  }

  /// Allows look-ups without a copy of the token. It ends with its signature, which is enough to
  /// tell tokens apart.
  struct text_hash {
    using is_transparent = void;
    std::size_t operator()(std::string_view x) const {
      constexpr std::size_t hashed_bytes = 16;
      return std::hash<std::string_view>()(x.substr(x.size() - std::min(x.size(), hashed_bytes)));
    }
  };

  /// The keys that the known tokens were verified with.
  std::shared_ptr<const Keys> keys_;
  std::size_t added_bytes_ = 0;
  std::unordered_map<std::string, token_claims, text_hash, std::equal_to<>> known_;
};

std::int64_t seconds(wall_time x) { return to_ms(x) / 1000; }

std::string own_group(const node_context& node) {
  auto view = node.store.view.get();
  return std::to_string(view ? static_cast<std::uint32_t>(view->group) : 0);
}

authenticated refused(std::string_view why) {
  return {authenticated::state::refused, nullptr, why};
}

authenticated accepted(const access_view::user* user, std::int64_t expires_s = 0) {
  return {authenticated::state::known, user, {}, expires_s};
}

enum class login_use : std::uint8_t { deciding, observing };

authenticated by_provider_token(const node_context& node, std::string_view token, login_use use) {
  // Separate caches: a token that was only observed must still pass `admit_outside_user`.
  thread_local verified_tokens<provider_view> admitted, observed;
  auto& tokens = use == login_use::deciding ? admitted : observed;
  auto& provider = node.access.provider.get().view;
  auto now_s = seconds(node.clock.agreed());
  auto verify = [&]() -> std::variant<token_claims, std::string_view> {
    auto read = read_provider_token(token, provider->keys, node.options.access.oidc, now_s);
    if (auto* valid = std::get_if<provider_claims>(&read))
      return token_claims{use == login_use::deciding ? admit_outside_user(node, valid->user, false)
                                                     : node.access.table.identity_of(valid->user),
                          valid->expires_s, valid->issued_s};
    return std::get<std::string_view>(read);
  };
  auto claims = tokens.read(token, provider, now_s, verify);
  if (auto* error = std::get_if<std::string_view>(&claims)) {
    bool may_have_new_key =
      *error == no_key_verifies && !node.access.outside_logins.find({}, token, node.clock.steady());
    return may_have_new_key ? authenticated{authenticated::state::unchecked} : refused(*error);
  }
  auto& valid = *std::get<const token_claims*>(claims);
  auto* user = node.access.table.find(valid.user);
  if (!user)
    return refused(phrases::no_login);
  return valid.issued_s < user->tokens_from_s ? refused(expired) : accepted(user, valid.expires_s);
}

authenticated by_token(const node_context& node, std::string_view token, login_use use) {
  if (is_local_credential(node, token))
    return {authenticated::state::known, &local_administrator()};
  if (node.options.access.uses_oidc() && !has_nacos_header(token))
    return by_provider_token(node, token, use);
  thread_local verified_tokens<std::vector<std::string>> tokens;
  auto& keys = node.access.table.now().token_keys;
  auto now_s = seconds(node.clock.surely_reached(token_dispute_max));
  auto claims = tokens.read(token, keys, now_s, [&] { return read_token(token, *keys, now_s); });
  if (auto* error = std::get_if<std::string_view>(&claims))
    return refused(*error);
  auto& [name, expires_s, issued_s, mark, group, password_from_s] =
    *std::get<const token_claims*>(claims);
  auto* user = node.access.table.find(name);
  if (!user)
    return refused(phrases::no_permission);
  // Tokens of Nacos nodes don't say when they were issued. They usually have the same lifetime.
  auto issued = issued_s.value_or(expires_s - node.access.table.token_seconds());
  if (issued < user->tokens_from_s || (!mark.empty() && mark != user->mark))
    return refused(expired);
  if (!issued_s && !node.bridges.state.get()->accepts_token_of_nacos(issued))
    return refused(phrases::token_invalid);
  // Another site with the same key and user has set the password at another time.
  if (password_from_s && *password_from_s < user->tokens_from_s && group == own_group(node))
    return refused(expired);
  return accepted(user, expires_s);
}

authenticated by_password(const node_context& node, const credentials& x) {
  auto* user = node.access.table.now().view.find(x.user);
  auto is_right = node.access.logins.find(x.user, x.password, user ? user->password_hash : "",
                                          node.clock.steady());
  if (!is_right)
    return {authenticated::state::unchecked};
  return *is_right && user ? authenticated{authenticated::state::known, user}
                           : refused(phrases::no_login);
}

/// The name of a local user is never sent to an LDAP server, and neither is the password.
bool is_for_ldap(const node_context& node, std::string_view user) {
  if (!node.options.access.uses_ldap())
    return false;
  auto& state = node.access.table.now().view.state();
  return !state.users.contains(user) || is_outside_entry(state, user);
}

authenticated by_ldap(const node_context& node, const credentials& x) {
  auto name = x.user.substr(x.user.starts_with(ldap_prefix) ? ldap_prefix.size() : 0);
  // The name may be that of a local user whom this node doesn't know yet.
  bool may_be_local = !node.store.is_shown || (name == x.user && !knows_users(node));
  if (may_be_local || !is_valid_outside_name(name) || !is_possible_ldap_password(x.password))
    return refused(phrases::no_login);
  auto identity = node.access.outside_logins.find(x.user, x.password, node.clock.steady());
  if (!identity)
    return {authenticated::state::unchecked};
  auto* user = identity->empty() ? nullptr : node.access.table.find(*identity);
  return user ? accepted(user) : refused(phrases::no_login);
}

authenticated identify(const node_context& node, const credentials& x, login_use use) {
  if (!x.token.empty())
    return by_token(node, x.token, use);
  if (is_for_ldap(node, x.user))
    return by_ldap(node, x);
  // No user can have such a name or password, so there is nothing to check.
  if (x.user.empty() || x.user.size() > name_bytes_max || check_password(x.password))
    return refused(phrases::no_login);
  return by_password(node, x);
}

} // namespace

credentials choose_login(std::string_view authorization, std::string_view access_token,
                         std::string_view user, std::string_view password) {
  constexpr std::string_view bearer = "Bearer ";
  bool is_bearer = !authorization.empty() && starts_with_ignore_case(authorization, bearer);
  auto token = trim(is_bearer ? authorization.substr(bearer.size()) : access_token);
  return token.empty() ? credentials{.user = user, .password = password}
                       : credentials{.token = token};
}

const access_view::user& local_administrator() {
  static const access_view::user x{"local-administrator", {}, 0, true};
  return x;
}

bool knows_users(const node_context& node) {
  return node.store.is_shown && why_no_configs(node) == obstacle::none && !awaits_first_admin(node);
}

authenticated authenticate(const node_context& node, const credentials& x) {
  auto who = identify(node, x, login_use::deciding);
  if (who.user && !who.user->unlinked_entries.empty())
    link_new_entries(node, *who.user);
  return who;
}

authenticated peek_at_login(const node_context& node, const credentials& x) {
  return identify(node, x, login_use::observing);
}

std::optional<seen_login> as_seen(const credentials& x, const authenticated& who) {
  if (who.user == &local_administrator())
    return std::nullopt;
  if (who.user)
    return seen_login{login_state::valid, who.user};
  if (x.token.empty() && x.user.empty())
    return seen_login{login_state::none};
  return seen_login{who.what == authenticated::state::unchecked ? login_state::unchecked
                                                                : login_state::invalid};
}

void request_check(const node_context& node, const credentials& x, std::string address,
                   ticket_ptr answer) {
  if (!x.token.empty())
    return caf::anon_send(node.access.oidc.get(),
                          check_token{std::string(x.token), std::move(answer)});
  check_login login{std::string(x.user), std::string(x.password), std::move(address),
                    std::move(answer)};
  if (is_for_ldap(node, x.user))
    caf::anon_send(node.access.ldap.get(), std::move(login));
  else
    caf::anon_send(node.access.keeper.get(), std::move(login));
}

std::string asked_by(std::string_view user, std::string_view address) {
  if (user.empty())
    return std::string(address);
  return std::string(user).append("@").append(address);
}

std::string issue_token(const node_context& node, const std::string& identity) {
  auto keys = node.access.table.now().token_keys;
  auto* user = node.access.table.find(identity);
  if (!user || keys->empty())
    return {};
  auto now = seconds(node.clock.maybe_reached());
  token_claims claims{identity, now + node.access.table.token_seconds(), now};
  claims.group = own_group(node);
  claims.password_from_s = user->tokens_from_s;
  // A token that is dated ahead could fit the next user with this name. Others get no mark, because
  // another site with the same key and user has another hash.
  if (user->tokens_from_s > now) {
    claims.issued_s = user->tokens_from_s;
    claims.mark = user->mark;
  }
  return make_token(claims, keys->front());
}

} // namespace nacre
