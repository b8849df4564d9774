#pragma once

#include <string>

#include "cli/call.hpp"

/// Helpers for commands that read traces.
namespace nacre::cli {

/// @param service `group@@name`
std::string trace_path(const std::string& service);

/// The trace of the whole cluster for the argument `SERVICE`.
std::string joined_trace(call& c, const std::string& changes_max);

/// The name that a client has given itself, or else its SDK.
std::string application_name(const json_value& app, const json_value& agent);

/// `billing at 10.7.2.1`
std::string subscriber_name(const json_value& x);

/// Says on standard error that subscribers may keep an earlier list, although they have confirmed.
void warn_of_empty_list(const std::string& service);

/// The same if a subscriber in this trace has such a list.
void warn_of_empty_list(const json_value& trace);

/// `for 9 s`
std::string lateness(const json_value& x);

} // namespace nacre::cli
