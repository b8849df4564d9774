#pragma once

#include <string>

#include "cli/call.hpp"

namespace nacre::cli {

/// Fails if the command would replace an encrypted content by plain text, unless it has `--force`.
/// @returns the `ifVersion` that keeps this true until the change. Empty if none is needed
std::string refuse_to_replace_encrypted(call& c);

} // namespace nacre::cli
