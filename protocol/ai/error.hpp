#pragma once

#include <string>

#include "protocol/nacos/result_code.hpp"

namespace nacre::ai {

/// Why a request is refused, in Nacos' words and numbers. No error if the status is 0.
struct error {
  int status = 0;
  result_code code = result_code::success;
  std::string text = {};

  explicit operator bool() const { return status != 0; }
};

/// Thrown by a read that would have to wait, so that the request is repeated in a queue.
struct not_in_memory {};

} // namespace nacre::ai
