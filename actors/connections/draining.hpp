#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/node_context.hpp"

/// Takes a node out of service, so that it can be stopped without interrupting calls. Any thread.
namespace nacre {

/// Starts to move the clients to other nodes. Has no effect if the node is drained already.
/// @param forced even if no other node can take them
/// @returns why this is refused. Empty if it isn't
std::string start_draining(node_context& context, bool forced);

/// Puts the node back into service.
void stop_draining(node_context& context, std::string_view why);

/// The reasons why a drained node can't be stopped yet, as texts for operators.
std::vector<std::string> awaited_while_draining(const node_context& context);

} // namespace nacre
