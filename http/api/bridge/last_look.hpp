#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "actors/node_context.hpp"
#include "http/api/bridge/bridge_verdict.hpp"

namespace nacre {

/// Reads what a verdict only knows from the past, or not at all, before a move is finished: the
/// names of Nacos' configurations, and its prompts, skills and AgentSpecs. Any thread.
struct last_look {
  node_context_ptr node;
  bridge_link link;
  /// Nothing if prompts, skills and AgentSpecs can't or shouldn't be compared.
  std::optional<bridge_link> administrator;
  std::string by;
  /// Completed instead of `done` if Nacos refuses the administrator.
  ticket_ptr answer;
  /// Gets all obstacles, and lines for the operator.
  std::function<void(std::vector<verdict_obstacle>, const std::vector<std::string>& notes)> done;

  void start(const bridge_verdict& verdict) const;

private:
  void compare_resources(std::vector<verdict_obstacle> all) const;
};

} // namespace nacre
