#pragma once

#include <nacre/result.hpp>

#include "core/link.hpp"
#include "session/nacos_codes.hpp"

namespace nacre::sdk {

/// Whether the user has to correct something, such as a wrong password, so that waiting is useless.
inline bool is_mistake(const error& x) {
  return x.code == error_code::access_denied || x.code == error_code::invalid_argument;
}

/// Whether the server can't serve a configuration at the moment: it is being published, or the
/// server has no current data.
inline bool must_try_later(const answer& x) {
  return (x.type == "ConfigQueryResponse" || x.type == "ConfigChangeBatchListenResponse")
         && (x.problem.code == error_code::conflict
             || x.problem.message.find("is being modified") != std::string::npos);
}

/// Whether the server has ignored the request. Before Nacos 2.3, a client can't know when its new
/// connection is registered.
inline bool is_unregistered(const answer& x) {
  return x.type == "ErrorResponse" && x.server_code == nacos_code::connection_is_unregistered;
}

/// Over HTTP, Nacos 3.1 refuses a change with the text `false`, whatever the reason.
inline bool is_unexplained(const answer& x) {
  return x.problem.message.find(": false (HTTP status 500)") != std::string::npos;
}

/// Whether the server finds something in the request invalid.
inline bool is_invalid(const answer& x) {
  return !must_try_later(x)
         && (x.problem.code == error_code::invalid_argument
             || x.server_code == nacos_code::invalid_request);
}

/// Whether the server has understood the request, and would refuse it again.
inline bool is_final_refusal(const answer& x) {
  return x.problem.code == error_code::access_denied || is_invalid(x);
}

} // namespace nacre::sdk
