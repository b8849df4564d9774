#include "grpc/sdk/rpc_handler.hpp"

#include "actors/cluster/readiness.hpp"
#include "logging/logs.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/phrases.hpp"

namespace nacre {

namespace {

std::string_view why_forbidden(const authenticated& who) {
  return who.user ? phrases::no_permission : who.error;
}

} // namespace

void rpc_handler::handle_long(rpc_call& call) const {
  if (is_protected(call)) {
    require_data(call);
    auto login = login_of_long(call);
    auto who = sender_with(call, login.get());
    if (!may_be_allowed(who.user, rule_.needed, rule_.action)) {
      auto lacking = unread_request(rule_.needed, rule_.action);
      if (auto seen = is_observed(call) ? as_seen(login.get(), who) : std::nullopt)
        note_caller(call, *seen, &lacking);
      if (who.user)
        note_sender(call, *who.user, false);
      audit_unread_refusal(call, rule_, why_forbidden(who));
      refuse(call, who);
    }
  } else if (call.context().access.table.protects(access_scope::client)) {
    throw unreadable_request{"the body is too long for this request"};
  }
  auto turn = call.context().memory.turn_for(call.body.size());
  run_(*this, call);
}

void rpc_handler::enqueue(const rpc_call& call, int error_code) const {
  auto job = [this, &env = call.env, client = call.client, answer = call.answer_,
              payload = std::make_shared<const wire::Payload>(call.payload_), user = call.user,
              identity = call.outside_identity, audit = call.audit](const work_slot& slot) {
    if (answer->has_ended)
      return;
    rpc_call again(env, client, *payload, answer);
    again.user = user;
    again.outside_identity = identity;
    again.audit = audit;
    again.row_ = this;
    again.slot_ = &slot;
    try {
      run_(*this, again);
    } catch (const refused_call&) { // already answered
    } catch (const std::exception& failed) {
      logs::api.error("request-failed {}: {}", again.type, failed.what());
      again.reply(error_response(500, rpc_error::server_error, "server error"));
    }
  };
  auto taken = call.env.api.enqueue(costs_.queue, call.client->info.remote_ip,
                                    call.payload_.ByteSizeLong(), std::move(job));
  if (!taken.ok()) {
    call.audit.finish(taken);
    call.reply(failure(response_, error_code, taken.text, defaults_));
  }
}

void rpc_handler::require_configs(const rpc_call& call) const {
  // Nacos' code for a configuration that is being changed. All SDKs keep their copies then.
  constexpr int try_later = 400;
  auto why = why_no_configs(call.context());
  if (why == obstacle::none)
    return;
  call.client->was_refused_configs = true;
  auto text = "this node serves no configurations: " + describe(why, call.context());
  call.refuse(failure(response_, try_later, text, defaults_), text);
}

bool rpc_handler::is_protected(const rpc_call& call) const {
  return rule_.needed.what != protection::kind::open
         && call.context().access.table.protects(access_scope::client);
}

void rpc_handler::refuse(const rpc_call& call, const authenticated& who) const {
  if (!knows_users(call.context()))
    call.refuse(failure(response_, rpc_error::server_error, users_unknown, defaults_),
                users_unknown);
  auto& node = call.context();
  if (rule_.action == access_action::read)
    node.access.refused_reads.add(node.clock.steady());
  else if (rule_.needed.what == protection::kind::naming)
    node.access.refused_registrations.add(node.clock.steady());
  auto why = why_forbidden(who);
  call.refuse(failure(response_, rpc_error::forbidden, why, defaults_), why);
}

} // namespace nacre
