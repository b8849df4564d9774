#include "grpc/sdk/rpc_access.hpp"

#include <algorithm>

#include "protocol/model/watch_pattern.hpp"
#include "protocol/request_sizes.hpp"
#include "protocol/text/json_outline.hpp"

namespace nacre {

namespace {

/// @param header returns the value of a header, or an empty text
template <class Header>
credentials login_in(Header header) {
  return choose_login(header("Authorization"), header("accessToken"), header("username"),
                      header("password"));
}

credentials login_of_envelope(const rpc_call& call) {
  return login_in([&](const char* name) { return call.header(name); });
}

bool is_missing(const credentials& x) { return x.token.empty() && x.user.empty(); }

} // namespace

credentials login_of(const rpc_call& call, const parsed_body& body) {
  auto login = login_of_envelope(call);
  return is_missing(login) ? login_in([&](const char* name) { return body.header(name); }) : login;
}

kept_credentials login_of_long(const rpc_call& call) {
  if (auto login = login_of_envelope(call); !is_missing(login))
    return kept_credentials(login);
  auto text = json_object_in(call.body, "headers");
  json_document document(text.size() <= short_body_bytes ? text : "");
  return kept_credentials(login_in(
    [headers = document.root()](const char* name) { return headers[name].string().value_or(""); }));
}

authenticated sender_with(const rpc_call& call, const credentials& login) {
  auto who = authenticate(call.context(), login);
  if (who.what == authenticated::state::unchecked)
    throw unchecked_login{kept_credentials(login)};
  return who;
}

void note_optional_token(const rpc_call& call) {
  auto& access = call.context().access.table;
  if (call.headers.empty() || !access.protects(access_scope::client))
    return;
  if (auto* user = authenticate(call.context(), {.token = login_of_envelope(call).token}).user)
    call.client->login.presented(access, *user, user == &local_administrator(), false);
}

void note_sender(rpc_call& call, const access_view::user& who, bool reads) {
  call.set_user(who.name);
  call.outside_identity = who.outside_identity;
  call.client->login.presented(call.context().access.table, who, &who == &local_administrator(),
                               reads);
}

bool visit_needs(const access_rule& rule, const empty_request&, const need_visitor& visit) {
  return visit({rule.needed, rule.action});
}

bool visit_needs(const access_rule& rule, const named_request& x, const need_visitor& visit) {
  return visit({rule.needed, rule.action, x.namespace_id, x.group, x.service_name});
}

bool visit_needs(const access_rule& rule, const fuzzy_watch_request& x, const need_visitor& visit) {
  bool is_config = rule.needed.what == protection::kind::config;
  auto pattern =
    parse_watch_pattern(x.pattern, is_config ? watch_kind::configs : watch_kind::services);
  // A `*` of the request is compared like any other character. Only a `*` of the permission
  // matches it, and that one also matches all texts that the first stands for.
  return !pattern
         || visit({rule.needed, rule.action, pattern->namespace_id, pattern->group, pattern->name});
}

bool visit_needs(const access_rule& rule, const config_request& x, const need_visitor& visit) {
  auto key = x.key();
  return visit({rule.needed, rule.action, key.namespace_id, key.group, key.data_id});
}

bool visit_needs(const access_rule& rule, const ai_request& x, const need_visitor& visit) {
  return visit({rule.needed, rule.action, x.namespace_id, {}, x.name});
}

bool visit_needs(const access_rule& rule, const config_listen_request& x,
                 const need_visitor& visit) {
  return std::ranges::all_of(x.configs, [&](auto& one) { return visit_needs(rule, one, visit); });
}

// --- the `caller_table` ---

void note_caller(const rpc_call& call, const seen_login& login, const access_request* lacking) {
  auto& client = *call.client;
  auto names = [&info = client.info] {
    return caller_names{info.client_ip, info.app, info.client_version};
  };
  client.caller.note(login, lacking, names, client.active);
}

std::function<void(const access_request&)> need_observer(const rpc_call& call) {
  return [node = call.env.api.context, client = call.client](const access_request& x) {
    auto facts = client->caller.get().facts;
    if (facts && !is_allowed(facts->user.user_in(node->access.table), x))
      client->caller.note_need(x);
  };
}

} // namespace nacre
