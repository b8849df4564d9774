#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "api/host.hpp"
#include "api/option_values.hpp"

namespace nacre::sdk {

/// Creates the threads of a client, or none if its servers are in memory.
/// @param on_wake called at the time of `surroundings::wake_at`
/// @throws std::system_error if there are too many threads
std::unique_ptr<host> make_host(const option_values& options,
                                std::function<void(log_level, std::string_view)> log,
                                std::function<void()> on_wake);

/// The configured servers or their list's URL, each in one spelling.
std::vector<std::string> server_names(const option_values& options);

/// For a client that can't work. It has neither threads nor servers.
std::unique_ptr<host> make_empty_host(std::function<void()> on_wake);

} // namespace nacre::sdk
