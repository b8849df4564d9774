#pragma once

#include "cli/call.hpp"

namespace nacre::cli {

/// Commands can't encrypt, so a new content for `CONFIG` would be plain text without the key.
/// @throws failure if `CONFIG` may be encrypted, unless the user has passed `--force`
void refuse_to_replace_encrypted(call& c);

} // namespace nacre::cli
