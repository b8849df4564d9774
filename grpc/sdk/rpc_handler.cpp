#include "grpc/sdk/rpc_handler.hpp"

#include "actors/distro/readiness.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/text/json_outline.hpp"

namespace nacre {

void rpc_handler::handle_long(rpc_call& call) const {
  if (is_protected(call)) {
    require_data(call);
    if (auto who = sender_of_long(call); !who.user) {
      audit_unread_refusal(call, rule_, who.error);
      refuse(call, who);
    }
  } else if (call.context().access.table.protects(access_scope::client)) {
    throw unreadable_request{"the body is too long for this request"};
  }
  auto turn = call.context().memory.turn_for(call.body.size());
  if (count_json_values(call.body) > request_values_max)
    throw unreadable_request{too_many_values};
  run_(*this, call);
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
  auto why = who.user ? "authorization failed!" : who.error;
  call.refuse(failure(response_, rpc_error::forbidden, why, defaults_), why);
}

} // namespace nacre
