#pragma once

#include <string>

#include "cli/call.hpp"

/// Helpers for commands that read traces.
namespace nacre::cli {

/// @param service `group@@name`
std::string trace_path(const std::string& service);

/// The trace of the whole cluster for the argument `SERVICE`.
std::string joined_trace(call& c, const std::string& changes_max);

/// `billing at 10.7.2.1`
std::string subscriber_name(const json_value& x);

/// `for 9 s`
std::string lateness(const json_value& x);

} // namespace nacre::cli
