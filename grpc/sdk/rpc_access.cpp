#include "grpc/sdk/rpc_access.hpp"

#include <algorithm>

#include "protocol/model/watch_pattern.hpp"

namespace nacre {

authenticated sender_of(const rpc_call& call, const parsed_body& body) {
  auto login = choose_login(call.header("Authorization"), call.header("accessToken"),
                            call.header("username"), call.header("password"));
  if (login.token.empty() && login.user.empty())
    login = choose_login(body.header("Authorization"), body.header("accessToken"),
                         body.header("username"), body.header("password"));
  auto who = authenticate(call.context(), login);
  if (who.what == authenticated::state::unchecked)
    throw unchecked_login{kept_credentials(login)};
  return who;
}

bool may_send(const access_view::user& who, const access_rule& rule, const empty_request&) {
  return is_allowed(&who, {rule.needed, rule.action});
}

bool may_send(const access_view::user& who, const access_rule& rule, const named_request& x) {
  return is_allowed(&who, {rule.needed, rule.action, x.namespace_id, x.group, x.service_name});
}

bool may_send(const access_view::user& who, const access_rule& rule, const fuzzy_watch_request& x) {
  bool is_config = rule.needed.what == protection::kind::config;
  auto pattern =
    parse_watch_pattern(x.pattern, is_config ? watch_kind::configs : watch_kind::services);
  // A `*` of the request is compared like any other character. Only a `*` of the permission
  // matches it, and that one also matches all texts that the first stands for.
  return !pattern
         || is_allowed(
           &who, {rule.needed, rule.action, pattern->namespace_id, pattern->group, pattern->name});
}

bool may_send(const access_view::user& who, const access_rule& rule, const config_request& x) {
  auto key = x.key();
  return is_allowed(&who, {rule.needed, rule.action, key.namespace_id, key.group, key.data_id});
}

bool may_send(const access_view::user& who, const access_rule& rule, const ai_request& x) {
  return is_allowed(&who, {rule.needed, rule.action, x.namespace_id, {}, x.name});
}

bool may_send(const access_view::user& who, const access_rule& rule,
              const config_listen_request& x) {
  return std::all_of(x.configs.begin(), x.configs.end(),
                     [&](auto& one) { return may_send(who, rule, one); });
}

} // namespace nacre
