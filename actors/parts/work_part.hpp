#pragma once

#include <functional>
#include <memory>

#include "actors/base/queue_load.hpp"
#include "actors/interfaces.hpp"
#include "actors/runtime/cell.hpp"
#include "actors/tables/actor_loads.hpp"
#include "actors/tables/chart_table.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// Answers a request of the admin API for a caller of another node. Calls `done` once, on any
/// thread.
using answer_read = std::function<void(read_query wanted, std::function<void(read_answer)> done)>;

/// The actors at work: who supervises them, who delays others, and how much the node has to do.
struct work_part {
  cell<node_actor> root;
  cell<inspector_actor> inspector;

  /// How long data of clients may have waited unread in the node. They are not silent during this
  /// time. Set before the actors start.
  std::function<milliseconds()> read_delay = [] { return milliseconds(0); };
  /// Whether a request may have waited while the whole process was paused. Set before the actors
  /// start.
  std::function<bool()> was_paused = [] { return false; };

  actor_loads loads;
  /// The combined load of all queues for slow requests.
  const std::shared_ptr<queue_load> queues = std::make_shared<queue_load>();

  /// Empty while the node has no HTTP API.
  cell<answer_read> reads_for_nodes;

  chart_table charts;
};

} // namespace nacre
