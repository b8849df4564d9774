#pragma once

#include <optional>

#include "config/options.hpp"
#include "net/own_address.hpp"
#include "protocol/model/ignored_members.hpp"

/// Whether a node runs alone or as a part of a cluster. These functions may wait for a name server.
namespace nacre {

/// Finds out whether a node with this mode ignores members that are configured. The result can
/// change while the node runs: the member list may be written after the start.
/// @param mode_is_set whether an operator has chosen the mode
std::optional<ignored_members>
find_ignored_members(const options& opts, bool mode_is_set,
                     const host_addresses& addresses = system_addresses());

/// Decides for a node whose mode is not set: if its member list or file names other nodes, it is
/// part of a cluster, as in Nacos' container image. Call this at startup.
/// @throws config_error if members are configured, but can't be used
/// @returns which members are ignored
std::optional<ignored_members> choose_mode(options& opts, bool mode_is_set);

/// Logs why members are ignored, and what an operator can do.
void log_ignored_members(const ignored_members& x);

} // namespace nacre
