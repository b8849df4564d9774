#pragma once

#include <atomic>
#include <functional>
#include <string>

#include "actors/base/cell.hpp"
#include "actors/base/message_meter.hpp"
#include "actors/base/stall_log.hpp"
#include "actors/interfaces.hpp"
#include "actors/tables/actor_loads.hpp"
#include "actors/tables/chart_table.hpp"
#include "protocol/wire/cluster_message.hpp"

namespace nacre {

/// Answers a request of the admin API for a caller of another node. Calls `done` once, on any
/// thread.
using answer_read = std::function<void(read_query wanted, std::function<void(read_answer)> done)>;

/// The last failure of an actor that fails again and again.
struct repeated_failure {
  std::string kind;
  steady_time at = never;
};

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

  stall_log stalls;
  actor_loads loads;
  /// Restarts of failed actors.
  std::atomic<std::uint64_t> restarts{0};
  cell<repeated_failure> keeps_failing;
  message_meter messages;

  /// Empty while the node has no HTTP API.
  cell<answer_read> reads_for_nodes;

  chart_table charts;
};

} // namespace nacre
