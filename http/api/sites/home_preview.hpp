#pragma once

#include <set>
#include <string>

#include "actors/node_context.hpp"

namespace nacre {

struct home_question {
  /// Of one namespace, which may be among them as a whole.
  std::set<config_group> groups{};
  /// May be `this_site`.
  std::string home;
  /// The time since the operator has asked for the move.
  milliseconds waited{};
};

/// Compares groups with the new home, or with their present ones if the home moves here. The JSON
/// says for each what a move would drop, and whether there is anything to wait for. Changes
/// nothing. Any thread.
void preview_home(const node_context_ptr& node, home_question asked, ticket_ptr answer);

} // namespace nacre
