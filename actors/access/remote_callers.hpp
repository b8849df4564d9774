#pragma once

#include <functional>
#include <string>

#include "actors/node_context.hpp"

/// A node without a value for `nacos.core.auth.enabled` serves only its own machine. Any thread.
namespace nacre {

/// The answer to all other callers, which needs the status 503. After a 403, SDKs would neither use
/// their snapshots nor try again.
std::string only_own_machine_text();

/// Tells the log and the status about a refused caller.
void note_remote_caller(node_context& node, const std::string& caller);

/// For a port, which `node` must outlive. Empty if the node serves all machines.
std::function<void(const std::string&)> remote_caller_report_of(node_context& node);

} // namespace nacre
