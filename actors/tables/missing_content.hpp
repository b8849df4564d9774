#pragma once

#include <stdexcept>

namespace nacre {

/// This node lacks a content. The call that needs it fails.
struct missing_content : std::runtime_error {
  missing_content()
    : std::runtime_error("the content of a configuration, or of a change in its history, is "
                         "missing on this node; see nacre status") {}
};

} // namespace nacre
