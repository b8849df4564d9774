#pragma once

#include <vector>

#include "http/server/peer_answer.hpp"
#include "http/status/problems.hpp"

/// Each node has its own options for authentication, so the status compares them. Any thread.
namespace nacre {

/// Writes the field `auth` into the status: the switches, and fingerprints of the token keys.
void write_auth_settings(json_writer& out, const node_context& node);

/// These are warnings, because nodes also differ during a rolling change of the options.
/// @param statuses of all nodes that answered
std::vector<problem> auth_differences(const std::vector<peer_answer>& statuses);

} // namespace nacre
