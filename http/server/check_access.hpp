#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "http/server/api_call.hpp"
#include "protocol/wire/cluster_message.hpp"

/// Who may send a request, if authentication is enabled.
namespace nacre {

/// The result of a password check that a request has waited for.
enum class login_result : std::uint8_t { none, right, wrong };

/// Whether callers of `row` need a login, unless it is open to all. Some rows always do. For
/// others, the switch of their API or port asks for one, and any switch does for calls of
/// administrators.
bool is_protected(const http_call& c, const api_call& row);

/// Whether `is_protected` would hold with `nacos.core.auth.enabled` and the other options as they
/// are.
bool would_be_protected(const http_call& c, const api_call& row);

/// What the request contains to prove who sent it. Valid as long as `c`.
credentials login_of(http_call& c, const api_call& found);

/// For a request of the node itself, this is the caller for whom the node reads.
/// @param checked the result if this login has been checked
authenticated sender_of(const http_call& c, const credentials& login, login_result checked);

/// The caller of a request that needs further reads, of this node or of others. Call this only
/// after the access check.
read_caller reader_of(http_call& c);

/// Sets `c.caller`, and refuses the request if `who` may not send it.
std::optional<reply> check_access(http_call& c, const api_call& found, const credentials& login,
                                  const authenticated& who);

/// Sets `c.caller`, and returns the error for a caller who may not send the request.
reply refuse_access(http_call& c, const api_call& found, const authenticated& who);

} // namespace nacre
