#include "actors/cluster/shown_state.hpp"

#include "actors/cluster/cluster_context.hpp"

namespace nacre {

bool is_drained(const node_context& node, const member& x) {
  bool is_self = !node.cluster || x.address == node.cluster->self;
  return is_self ? node.is_draining() : x.drained;
}

std::string_view shown_state(const node_context& node, const member& x) {
  auto state = x.state;
  if (x.seems_stopped())
    state = member_state::down;
  else if (state == member_state::up && x.has_closed_link())
    state = member_state::suspicious;
  return state == member_state::up && is_drained(node, x) ? "DRAINED" : to_string(state);
}

} // namespace nacre
