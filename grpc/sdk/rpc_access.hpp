#pragma once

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
authenticated sender_of(const rpc_call& call, const parsed_body& body);
/// The same without parsing the body.
authenticated sender_of_long(const rpc_call& call);

/// Lets the token of a request that needs no login replace a revoked login of its connection.
void note_optional_token(const rpc_call& call);

/// Tells the call and its connection who has sent a valid login. Afterwards, `who` is invalid.
/// @param reads the request is an allowed query or subscription
void note_sender(rpc_call& call, const access_view::user& who, bool reads);

// Whether a user may send a request. One function for each type of request.
bool may_send(const access_view::user& who, const access_rule& rule, const empty_request& x);
/// Checks requests for one service and for lists of services. Lists need a permission for the whole
/// group.
bool may_send(const access_view::user& who, const access_rule& rule, const named_request& x);
/// The permission must cover everything that the pattern can match, also later ones.
bool may_send(const access_view::user& who, const access_rule& rule, const fuzzy_watch_request& x);
bool may_send(const access_view::user& who, const access_rule& rule, const config_request& x);
bool may_send(const access_view::user& who, const access_rule& rule, const ai_request& x);
/// Each configuration needs a permission.
bool may_send(const access_view::user& who, const access_rule& rule,
              const config_listen_request& x);

} // namespace nacre
