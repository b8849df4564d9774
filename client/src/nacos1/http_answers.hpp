#pragma once

#include <string>
#include <string_view>

#include "core/link.hpp"
#include "nacos1/http_response.hpp"

/// The answers that a gRPC server would send. Pure.
namespace nacre::sdk {

/// @param body JSON
answer accepted_answer(std::string type, std::string body = "{}");

/// @param code one of Nacos' error codes
answer refused_answer(std::string type, int code, error problem);

/// Why a call has failed: it got no response, or one that is not 200.
/// @param server its address, for the text
answer failed_answer(std::string type, const std::string& server, const result<http_response>& got);

/// Whether the server has accepted a call.
bool is_accepted(const result<http_response>& got);

/// Whether the server has refused a call because of its login.
bool is_denied(const result<http_response>& got);

/// Whether the server, or the one after a proxy, can't handle this call at the moment. It may be
/// able to handle others.
bool is_unavailable(const http_response& x);

} // namespace nacre::sdk
