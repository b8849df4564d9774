#include "http/api/inspect/departures.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/warm_up.hpp"

namespace nacre {

void write_departures(json_writer& out, const node_context& node, std::string_view own_address) {
  auto now = node.clock.steady();
  auto term = node.options.cluster.dead_clients_after;
  auto write = [&](std::string_view address, std::string_view cause, steady_time at) {
    out.begin_object()
      .field("node", address)
      .field("cause", cause)
      .field("remainingMs", to_ms(std::max(at + term, now) - now))
      .end_object();
  };
  auto write_if_recent = [&](std::string_view address, std::string_view cause, steady_time at) {
    if (at != never && now < at + term)
      write(address, cause, at);
  };
  out.field("moveMs", to_ms(term)).key("departures").begin_array();
  // Clients that know no other node can only return once this one serves.
  if (auto began = node.warm_up.began.load(); may_have_had_clients(node))
    write_if_recent(own_address, "restarted", began == never ? now : began);
  write_if_recent(own_address, "moved", node.connections.subscriber_moved_at);
  auto view = node.cluster ? node.cluster->now() : nullptr;
  if (view) {
    for (auto& x : view->members())
      if (x.dead)
        write(x.address, "stopped", x.died_at);
      else // it doesn't know this itself if it has lost its disk
        write_if_recent(x.address, "restarted", x.restarted_at);
    for (auto& x : view->removed())
      if (x.incarnation != 0)
        write_if_recent(x.address, "stopped", x.died_at);
  }
  out.end_array().key("down").begin_array();
  if (view)
    for (auto& x : view->members())
      if (x.state == member_state::down && !x.dead)
        write(x.address, "silent", x.silence_began + node.options.cluster.down_after);
  out.end_array();
}

} // namespace nacre
