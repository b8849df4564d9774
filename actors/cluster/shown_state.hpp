#pragma once

#include <string_view>

#include "actors/cluster/cluster_view.hpp"
#include "actors/node_context.hpp"

/// The state of a member as operators see it. Any thread.
namespace nacre {

/// Whether an operator has taken the member out of service.
bool is_drained(const node_context& node, const member& x);

/// `UP`, `SUSPICIOUS`, `DOWN` or `DRAINED`. Responsibility for clients follows from
/// `member::state`, which changes later if a member stops, and which Nacos' API shows.
std::string_view shown_state(const node_context& node, const member& x);

} // namespace nacre
