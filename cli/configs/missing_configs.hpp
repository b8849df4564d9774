#pragma once

#include "cli/call.hpp"

namespace nacre::cli {

/// Says on the standard error if applications wait in vain for a configuration of the command's
/// namespace. Never fails: the command is about something else.
/// @param is_empty whether the namespace has none. Otherwise, only those with a likely cause count
void warn_of_missing_configs(call& c, bool is_empty);

} // namespace nacre::cli
