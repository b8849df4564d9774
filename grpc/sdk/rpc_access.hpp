#pragma once

#include <functional>
#include <string>

#include "actors/access/authenticate.hpp"
#include "grpc/sdk/rpc_call.hpp"
#include "protocol/nacos/ai_request.hpp"
#include "protocol/nacos/config_request.hpp"
#include "protocol/nacos/naming_request.hpp"

/// Checks whether a user may send a request. Any thread.
namespace nacre {

/// What the sender of a request needs if authentication is enabled.
struct access_rule {
  protection needed;
  access_action action;
};

/// Thrown if the request contains a password or a token that must be checked first. The request has
/// to be handled again afterwards.
struct unchecked_login {
  kept_credentials login;
};

/// The login is in the headers of the envelope or, rarely, in those of the body.
credentials login_of(const rpc_call& call, const parsed_body& body);
/// The same without parsing the body.
kept_credentials login_of_long(const rpc_call& call);

/// Throws `unchecked_login` instead of returning that state.
authenticated sender_with(const rpc_call& call, const credentials& login);

/// Lets the token of a request that needs no login replace a revoked login of its connection.
void note_optional_token(const rpc_call& call);

/// Tells the call and its connection who has sent a valid login. Afterwards, `who` is invalid.
/// @param reads the request is an allowed query or subscription
void note_sender(rpc_call& call, const access_view::user& who, bool reads);

/// Is called with a required permission. Returns false to skip the remaining ones.
using need_visitor = std::function<bool(const access_request&)>;

// Visit each permission that a request needs, and return false if the visitor does. One function
// for each type of request.
bool visit_needs(const access_rule& rule, const empty_request& x, const need_visitor& visit);
/// Requests for one service and for lists of services. Lists need a permission for the whole group.
bool visit_needs(const access_rule& rule, const named_request& x, const need_visitor& visit);
/// The permission must cover everything that the pattern can match, also later ones.
bool visit_needs(const access_rule& rule, const fuzzy_watch_request& x, const need_visitor& visit);
bool visit_needs(const access_rule& rule, const config_request& x, const need_visitor& visit);
bool visit_needs(const access_rule& rule, const ai_request& x, const need_visitor& visit);
/// Each configuration needs a permission.
bool visit_needs(const access_rule& rule, const config_listen_request& x,
                 const need_visitor& visit);

template <class Request>
bool may_send(const access_view::user& who, const access_rule& rule, const Request& request) {
  return visit_needs(rule, request, [&](auto& x) { return is_allowed(&who, x); });
}

// --- the `caller_table` ---

/// @param lacking what the login doesn't allow, or null
void note_caller(const rpc_call& call, const seen_login& login, const access_request* lacking);

/// Records the login of a request, and all that it lacks.
template <class Request>
void observe_request(const rpc_call& call, const seen_login& login, const access_rule& rule,
                     const Request& request) {
  note_caller(call, login, nullptr);
  visit_needs(rule, request, [&](const access_request& x) {
    if (!is_allowed(login.user, x))
      call.client->caller.note_need(x);
    return true;
  });
}

/// Records further permissions that a handler looks for. The result may outlive the call.
std::function<void(const access_request&)> need_observer(const rpc_call& call);

} // namespace nacre
