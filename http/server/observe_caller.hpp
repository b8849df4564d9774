#pragma once

#include <functional>

#include "http/server/api_call.hpp"

/// Records requests in the `caller_table`. No answer depends on these functions, and they throw no
/// refusal.
namespace nacre {

/// Records a request that needs no login, if it would with `nacos.core.auth.enabled`.
void observe_open(http_call& c, const api_call& found);

/// How the check of a request has ended.
enum class access_result : std::uint8_t { allowed, refused, refused_unread };

/// Records a request that needs a login.
void observe_checked(http_call& c, const api_call& found, const credentials& login,
                     const authenticated& who, access_result result);

/// Records a further permission that a handler needs, whether or not it checks it.
/// @param any_suffices whether any permission in the namespace of `x` is enough
void observe_need(const http_call& c, const access_request& x, bool any_suffices = false);

/// The same as a function that may outlive the call.
std::function<void(const access_request&)> need_observer(const http_call& c);

} // namespace nacre
