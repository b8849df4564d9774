#include "actors/access/ldap_keeper.hpp"

#include <algorithm>
#include <utility>

#include "config/visible_text.hpp"
#include "protocol/access/outside_user.hpp"

namespace nacre {

namespace {

/// Interval at which waiting logins are looked at.
constexpr milliseconds ldap_queue_interval{100};

outcome ldap_is_busy() {
  return {ec::unavailable, "too many logins wait for the LDAP server, please try again"};
}

outcome ldap_login_result(std::string identity) {
  return identity.empty() ? outcome{ec::login_refused, "user not found!"}
                          : outcome{ec::none, std::move(identity)};
}

} // namespace

void ldap_keeper_state::start(node_context_ptr ctx) { context = std::move(ctx); }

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
    complete(x.answer, ldap_is_busy());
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
    retry.set(self, now + ldap_queue_interval, now);
}

void ldap_keeper_state::on(ldap_answered& msg) {
  --running;
  auto& login = msg.login;
  if (msg.answer.what == ldap_answer::kind::failed) {
    auto why = with_visible_characters(msg.answer.problem);
    if (std::exchange(problem, why).empty())
      logs::auth.warn("ldap-fails {}", why);
    complete(login.answer, {ec::unavailable, "the LDAP server can't be used, see the node's log"});
    return ask_servers();
  }
  if (!std::exchange(problem, {}).empty())
    logs::auth.info("ldap-works");
  auto now = context->clock.steady();
  auto identity = identity_of(login, msg.answer);
  context->access.outside_logins.add(login.user, login.password, identity,
                                     now + context->options.access.ldap.remembered_for);
  logins.note_result(login, !identity.empty(), now);
  complete(login.answer, ldap_login_result(std::move(identity)));
  ask_servers();
}

std::string ldap_keeper_state::identity_of(const check_login& login, ldap_answer& answer) const {
  auto& required = context->options.access.ldap.required_group;
  auto& groups = answer.groups;
  if (answer.what == ldap_answer::kind::refused) {
    // Without the name: users sometimes type their password into its field.
    logs::auth.debug("ldap-login-refused from {}: {}", login.address, answer.problem);
    return {};
  }
  if (!required.empty() && std::find(groups.begin(), groups.end(), required) == groups.end()) {
    logs::auth.info("ldap-group-missing {} is not in {}", with_visible_characters(answer.name),
                    required);
    return {};
  }
  return context->access.table.identity_of(
    {std::string(ldap_prefix) + answer.name, std::move(groups)});
}

std::string ldap_keeper_state::summary() const {
  if (!context->options.access.uses_ldap())
    return "not configured";
  return problem.empty() ? std::to_string(logins.size() + running) + " logins wait" : problem;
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
