#pragma once

#include "actors/node_context.hpp"

/// Checks commands against the published state and the limits of this node. The state machine can't
/// do that: its results may not depend on options. Any thread.
namespace nacre {

/// Whether a change is allowed. Adds values to it that only this node knows, such as a password
/// that the caller has left masked.
outcome check_change(node_context& node, propose& x);

} // namespace nacre
