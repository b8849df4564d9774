#pragma once

#include <algorithm>
#include <string_view>

#include "actors/cluster/distro_rules.hpp"
#include "actors/node_context.hpp"

namespace nacre {

/// How much longer the push of a list must wait, because the list has just lost its last usable
/// instance, or has become empty. A heartbeat may only be late, and Dubbo changes an instance by
/// removing it and registering it again.
inline milliseconds loss_delay(const node_context& node, const service_view& service,
                               std::string_view clusters) {
  constexpr milliseconds none{0};
  auto window = node.options.push.merge_window;
  auto [since, lost] = service.loss_of(clusters);
  // Changes of unusable instances don't extend the delay.
  if (lost && (!since || *since < *lost + window) && holds(distro_rule::delay_last_loss))
    since = lost;
  return since ? std::max(*since + window - node.next_ref_time(), none) : none;
}

} // namespace nacre
