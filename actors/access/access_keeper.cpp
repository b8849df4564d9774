#include "actors/access/access_keeper.hpp"

#include <algorithm>
#include <future>
#include <utility>
#include <vector>

#include "actors/access/user_with_role.hpp"
#include "protocol/access/password.hpp"
#include "protocol/access/token.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// Interval at which the node checks whether it can create a missing key for tokens.
constexpr milliseconds start_check_interval{50};
/// Another key is proposed if there is none after this time.
constexpr milliseconds key_retry_interval{1'000};

constexpr std::size_t changes_max = 500;
/// Users can change their own password, and must not keep others waiting.
constexpr long changes_per_user_max = 3;

/// Interval at which logins are looked at that have to wait after failures.
constexpr milliseconds retry_interval{100};

/// After a wrong password, only one is checked at a time for this long. So more cores don't help
/// with guessing.
constexpr milliseconds single_checks_for{5'000};

outcome login_result_of(bool is_right) {
  return is_right ? outcome{} : outcome{ec::login_refused, phrases::no_login};
}

outcome too_many_logins() {
  return {ec::unavailable, "too many logins are waiting, please try again"};
}

} // namespace

void access_keeper_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  if (context->access.table.is_enabled() && context->options.access.token_key.empty())
    self->send(self, caf::tick_atom_v);
}

void access_keeper_state::on(check_login& msg) {
  if (answer_if_known(msg)) // it has arrived during the check of an equal one
    return;
  if (auto removed = logins.add(std::move(msg), context->clock.steady()))
    complete(removed->answer, too_many_logins());
  check_soon();
}

void access_keeper_state::on(set_password& msg) {
  if (auto complaint = check_password(msg.password))
    return complete(msg.answer, {ec::illegal_value, std::move(*complaint)});
  auto of_user = std::ranges::count_if(changes, [&](auto& x) { return x.user == msg.user; });
  if (changes.size() >= changes_max || of_user >= changes_per_user_max)
    return complete(msg.answer, {ec::unavailable, "too many passwords are being changed, please "
                                                  "try again"});
  changes.push_back(std::move(msg));
  check_soon();
}

/// Looks for the published password. All users would take too long.
void access_keeper_state::on(const users_changed&) {
  constexpr std::size_t checked_max = 10;
  // Administrators also log in while authentication is off, and a configured key may be gone.
  if (auto& now = context->access.table.now(); now.view.has_admin() && now.token_keys->empty())
    self->send(self, caf::tick_atom_v);
  auto& state = context->access.table.now().view.state();
  auto before = context->access.checked_hashes.get();
  std::map<std::string, bool> checked;
  for (auto& [user, record] : state.users) {
    auto& hash = record.password_hash;
    if (checked.size() < checked_max && (user == admin_name || state.has_role(user, admin_role)))
      checked[hash] =
        before.contains(hash) ? before[hash] : matches_password(published_password, hash);
  }
  context->access.checked_hashes.set(std::move(checked));
}

void access_keeper_state::check_soon() {
  if (!std::exchange(is_checking, true))
    self->send(self, check_passwords{});
}

/// Changes take precedence, because their callers have logged in. But they don't stop the logins.
void access_keeper_state::on(const check_passwords&) {
  is_checking = false;
  auto now = context->clock.steady();
  for (auto& x : logins.take_expired(now))
    complete(x, too_many_logins());
  if (!changes.empty())
    change_next_password();
  auto next = take_logins(now);
  check(next);
  if (!next.empty() || !changes.empty())
    check_soon();
  else if (logins.size() > 0 && !std::exchange(is_checking, true))
    self->delayed_send(self, retry_interval, check_passwords{});
}

std::vector<check_login> access_keeper_state::take_logins(steady_time now) {
  auto at_once = now < single_until ? 1 : context->access.checks_at_once;
  std::vector<check_login> taken;
  while (taken.size() < at_once) {
    auto next = logins.take(now, taken);
    if (!next)
      break;
    if (!answer_if_known(*next))
      taken.push_back(std::move(*next));
  }
  return taken;
}

std::string access_keeper_state::hash_of(const std::string& user) const {
  auto* found = context->access.table.now().view.find(user);
  return found ? found->password_hash : std::string();
}

bool access_keeper_state::answer_if_known(const check_login& x) {
  auto is_right =
    context->access.logins.find(x.user, x.password, hash_of(x.user), context->clock.steady());
  if (is_right)
    complete(x.answer, login_result_of(*is_right));
  return is_right.has_value();
}

void access_keeper_state::check(const std::vector<check_login>& all) {
  std::vector<std::string> hashes;
  std::vector<std::future<bool>> results;
  for (auto& x : all) {
    hashes.push_back(hash_of(x.user));
    // This thread does the first, and those for which no thread can be started.
    auto where =
      results.empty() ? std::launch::deferred : std::launch::async | std::launch::deferred;
    results.push_back(
      std::async(where, [&x, hash = hashes.back()] { return matches_password(x.password, hash); }));
  }
  for (std::size_t i = 0; i < all.size(); ++i)
    finish_check(all[i], hashes[i], results[i].get());
}

void access_keeper_state::finish_check(const check_login& x, const std::string& hash,
                                       bool is_right) {
  auto now = context->clock.steady();
  context->access.logins.add(x.user, x.password, hash, is_right, now);
  logins.note_result(x, is_right, now);
  if (!is_right)
    single_until = now + single_checks_for;
  // The check takes long, and a token would belong to the password that is set now.
  if (auto* user = context->access.table.now().view.find(x.user);
      user && user->password_hash != hash)
    return complete(x.answer, {ec::unavailable, "the password has just changed, please try again"});
  complete(x.answer, login_result_of(is_right));
}

void access_keeper_state::change_next_password() {
  auto x = std::move(changes.front());
  changes.pop_front();
  // Scripts set the same password on each run. The same hash keeps the tokens of applications
  // valid.
  auto* user = context->access.table.now().view.find(x.user);
  bool may_exist = x.what == set_password::kind::new_or_same_user;
  bool is_same = (may_exist || x.what == set_password::kind::change) && user
                 && matches_password(x.password, user->password_hash);
  if (is_same && may_exist) // this fails if the user has just been removed
    x.what = set_password::kind::change;
  auto hash = is_same ? user->password_hash : hash_password(x.password);
  access::change what;
  if (x.what == set_password::kind::change)
    what = access::change_password{std::move(x.user), std::move(hash)};
  else
    what = access::create_user{x.user, std::move(hash), x.what == set_password::kind::first_admin};
  if (!x.grant.empty())
    return send_change(*context,
                       user_with_role(std::get<access::create_user>(std::move(what)),
                                      std::move(x.grant), std::move(x.by), std::move(x.answer)));
  // Clients need valid tokens before authentication is switched on, or their calls fail then.
  if (x.what == set_password::kind::first_admin && context->options.access.token_key.empty())
    propose_token_key();
  send_change(*context,
              {replicated::change_access{std::move(what)}, std::move(x.by), std::move(x.answer)});
}

/// Only the first key has an effect, so all nodes get the same one.
void access_keeper_state::propose_token_key() {
  send_change(*context,
              {replicated::change_access{access::create_token_key{make_token_key()}}, {}, nullptr});
}

/// Each node with authentication proposes a key, because the leader may not have it yet.
void access_keeper_state::on(const caf::tick_atom&) {
  if (!context->access.table.now().view.state().token_key.empty())
    return;
  bool can_propose = context->store.is_shown;
  self->delayed_send(self, can_propose ? key_retry_interval : start_check_interval,
                     caf::tick_atom_v);
  if (can_propose)
    propose_token_key();
}

std::string access_keeper_state::summary() const {
  return counted(context->access.table.now().view.state().users.size(), "user");
}

void access_keeper_state::details(json_writer& out) const {
  auto& state = context->access.table.now().view.state();
  out.field("users", state.users.size()).field("roles", state.permissions.size());
}

access_keeper_actor::behavior_type
access_keeper(access_keeper_actor::stateful_pointer<access_keeper_state> self,
              node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
