#pragma once

#include <functional>

#include "http/server/http_call.hpp"

namespace nacre {

/// For writes that first read replicated data to decide what to change. With stale data, they would
/// find nothing to change and report success.
///
/// Calls `then` on the connection's thread, once this node shows all acknowledged changes. Without
/// a majority, completes `answer` with the error instead.
void after_confirmation(const http_call& c, ticket_ptr answer, std::function<void()> then);

} // namespace nacre
