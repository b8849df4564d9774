#pragma once

#include <string>

namespace nacre::ai {

/// Why a request is refused, in Nacos' words and numbers. No error if the status is 0.
struct error {
  int status = 0;
  int code = 0;
  std::string text = {};

  explicit operator bool() const { return status != 0; }
};

/// Thrown by a read that would have to wait, so that the request is repeated in a queue.
struct not_in_memory {};

// Nacos' codes.
inline constexpr int missing_parameter = 10000;
inline constexpr int access_denied = 10001;
inline constexpr int invalid_parameter = 20002;
inline constexpr int is_missing = 20004;
inline constexpr int exists = 20005;
inline constexpr int server_error = 30000;
inline constexpr int unreadable_data = 100004;

} // namespace nacre::ai
