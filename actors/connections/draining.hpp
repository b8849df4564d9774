#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/node_context.hpp"
#include "protocol/verdict_obstacle.hpp"

/// Takes a node out of service, so that it can be stopped without interrupting calls. Any thread.
namespace nacre {

/// Starts to move the clients to other nodes. Has no effect if the node is drained already.
/// @param forced even if no other node can take them
/// @returns why this is refused. Empty if it isn't
std::string start_draining(node_context& context, bool forced);

/// Puts the node back into service.
void stop_draining(node_context& context, std::string_view why);

/// Why a drained node can't be stopped yet, as texts for operators.
struct drain_progress {
  std::vector<std::string> awaited;
  /// One of them that waiting may not solve: the other nodes can't write without this one.
  std::string blocked_by;
  /// `awaited` with codes.
  std::vector<verdict_obstacle> obstacles;

  void add(verdict_obstacle x) {
    awaited.push_back(x.text);
    obstacles.push_back(std::move(x));
  }
};

drain_progress progress_of_drain(const node_context& context);

} // namespace nacre
