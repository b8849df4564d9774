#pragma once

#include <cstddef>

/// Size limits for HTTP and gRPC requests, before and after their caller is authenticated.
namespace nacre {

/// A longer body is only parsed once its caller is known.
inline constexpr std::size_t short_body_bytes = 64 * 1024;

/// A connection or a long poll may hold this much without a share of the budget for requests, so
/// that a crowd behind one address needs none.
inline constexpr std::size_t free_request_bytes = 8 * 1024;

} // namespace nacre
