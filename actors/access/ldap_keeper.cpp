#include "actors/access/ldap_keeper.hpp"

#include <utility>

#include "actors/access/outside_accounts.hpp"
#include "config/visible_text.hpp"
#include "logging/logs.hpp"
#include "protocol/access/outside_user.hpp"
#include "protocol/identity/ldap_text.hpp"
#include "protocol/phrases.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// Interval at which waiting logins are looked at.
constexpr milliseconds ldap_queue_interval{100};

/// Without logins, the node wouldn't notice when the servers fail or work again.
constexpr milliseconds ldap_check_interval{30'000};
constexpr milliseconds ldap_check_retry{5'000};

outcome ldap_is_busy() {
  return {ec::unavailable, "too many logins wait for the LDAP server, please try again"};
}

outcome ldap_login_result(std::string identity) {
  return identity.empty() ? outcome{ec::login_refused, phrases::no_login}
                          : outcome{ec::none, std::move(identity)};
}

} // namespace

void ldap_keeper_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  if (!context->access.servers || !context->options.access.uses_ldap())
    return;
  problem = context->access.provider_problem.get();
  check_servers();
}

void ldap_keeper_state::check_servers() {
  ++running;
  context->access.servers->check_ldap(
    [me = caf::actor_cast<ldap_keeper_actor>(self)](ldap_answer answer) {
      caf::anon_send(me, ldap_checked{std::move(answer)});
    });
}

void ldap_keeper_state::on(const ldap_checked& msg) {
  --running;
  note_state(msg.answer);
  ask_servers();
}

void ldap_keeper_state::note_state(const ldap_answer& answer) {
  bool fails = answer.what == ldap_answer::kind::failed;
  auto before = std::exchange(problem, fails ? with_visible_characters(answer.problem) : "");
  if (before.empty() && fails)
    logs::auth.warn("ldap-fails {}", problem);
  if (!before.empty() && !fails)
    logs::auth.info("ldap-works");
  context->access.provider_problem.set(problem);
  next_check = context->clock.steady() + (fails ? ldap_check_retry : ldap_check_interval);
}

void ldap_keeper_state::on(check_login& msg) {
  if (auto removed = logins.add(std::move(msg), context->clock.steady()))
    complete(removed->answer, ldap_is_busy());
  ask_servers();
}

void ldap_keeper_state::on(const timer_fired& msg) {
  if (retry.rings(msg))
    ask_servers();
}

void ldap_keeper_state::ask_servers() {
  auto now = context->clock.steady();
  for (auto& x : logins.take_expired(now))
    complete(x, ldap_is_busy());
  while (running < identity_servers::ldap_requests_max) {
    auto next = logins.take(now);
    if (!next)
      break;
    // A client may have sent more than one request.
    if (auto known = context->access.outside_logins.find(next->user, next->password, now)) {
      complete(next->answer, ldap_login_result(std::move(*known)));
      continue;
    }
    ++running;
    auto user = next->user.substr(next->user.starts_with(ldap_prefix) ? ldap_prefix.size() : 0);
    context->access.servers->ask_ldap(
      std::move(user), next->password,
      [me = caf::actor_cast<ldap_keeper_actor>(self), login = *next](ldap_answer answer) {
        caf::anon_send(me, ldap_answered{login, std::move(answer)});
      });
  }
  if (logins.size() > 0)
    retry.set_after(self, ldap_queue_interval, now);
  if (running > 0)
    return; // its answer shows whether the servers work
  next_check <= now ? check_servers() : retry.set(self, next_check, now);
}

void ldap_keeper_state::on(ldap_answered& msg) {
  --running;
  auto& login = msg.login;
  note_state(msg.answer);
  if (msg.answer.what == ldap_answer::kind::failed) {
    complete(login.answer, {ec::unavailable, "the LDAP server can't be used, see the node's log"});
    return ask_servers();
  }
  auto now = context->clock.steady();
  note_ambiguous_groups(msg.answer);
  auto identity = identity_of(login, msg.answer);
  context->access.outside_logins.add(login.user, login.password, identity,
                                     now + context->options.access.ldap.remembered_for);
  logins.note_result(login, !identity.empty(), now);
  complete(login.answer, ldap_login_result(std::move(identity)));
  ask_servers();
}

void ldap_keeper_state::note_ambiguous_groups(const ldap_answer& answer) {
  auto names = context->access.ambiguous_groups.get();
  for (auto& name : answer.user.groups)
    names.erase(ldap_name_key(name));
  for (auto& name : answer.ambiguous_groups)
    if (context->access.table.names_ldap_group(name) && names.insert(ldap_name_key(name)).second)
      logs::auth.warn("ldap-group-ambiguous {}: several groups have this name, so it stands for "
                      "none. Use the distinguished name",
                      with_visible_characters(name));
  context->access.ambiguous_groups.set(std::move(names));
}

std::string ldap_keeper_state::identity_of(const check_login& login,
                                           const ldap_answer& answer) const {
  auto& required = context->options.access.ldap.required_group;
  auto& user = answer.user;
  if (answer.what == ldap_answer::kind::refused) {
    // Without the name: users sometimes type their password into its field.
    logs::auth.debug("ldap-login-refused from {}: {}", login.address, answer.problem);
    return {};
  }
  if (!required.empty() && !lists_group(user.groups, required, true)
      && !lists_group(user.group_dns, required, true)) {
    logs::auth.info("ldap-group-missing {} is not in {}",
                    with_visible_characters(user.name.substr(ldap_prefix.size())), required);
    return {};
  }
  return admit_outside_user(*context, user);
}

std::string ldap_keeper_state::summary() const {
  if (!context->options.access.uses_ldap())
    return "not configured";
  return problem.empty() ? counted(logins.size() + running, "login") + " waiting" : problem;
}

void ldap_keeper_state::details(json_writer& out) const {
  out.field("waiting", logins.size()).field("running", running).field("problem", problem);
}

ldap_keeper_actor::behavior_type
ldap_keeper(ldap_keeper_actor::stateful_pointer<ldap_keeper_state> self, node_context_ptr context,
            start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
