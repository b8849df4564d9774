#pragma once

#include <chrono>
#include <cstdint>

namespace nacre {

/// The queues in which requests wait. Each has its own thread, so that no kind delays another.
enum class queue_kind : std::uint8_t {
  none,
  list,
  content,
  ai_registry,
  feed,
  scan,
  watch,
  report,
  cluster,
  batch,
  survey,
  transfer,
  // No row has these costs: see `send_checked`.
  warning_check,
  refusing_check
};

/// A request that has waited longer is dropped if its caller has left, because a write could
/// overwrite later changes of that caller. Clients such as `nc` close their side after the request
/// and still wait, so this doesn't apply from the start.
inline constexpr std::chrono::milliseconds queue_backlog{1'000};

/// How the work of an HTTP or gRPC call is bounded. There is no default, so a row without a cost
/// doesn't compile.
struct call_cost {
  constexpr explicit call_cost(queue_kind x, bool only_if_slow = false)
    : queue(x), always_waits(x != queue_kind::none && !only_if_slow) {}

  queue_kind queue;
  /// If false, the handler runs immediately. With a queue, it can call `defer` for slow work.
  bool always_waits;
};

namespace cost {

/// Look-ups, and changes of what the request names. Runs at once, on the connection's thread.
inline constexpr call_cost small{queue_kind::none};

// The thread of the queue does the work:

/// Renders the instances of a service for a client.
inline constexpr call_cost list{queue_kind::list};
/// Reads a configuration from the disk, or compresses it, for a client.
inline constexpr call_cost content{queue_kind::content};
/// Parses stored MCP servers or agents.
inline constexpr call_cost ai_registry{queue_kind::ai_registry};
/// Answers the regular polls of another site, or of a collector of metrics.
inline constexpr call_cost feed{queue_kind::feed};
/// Visits many services, clients, configurations or users.
inline constexpr call_cost scan{queue_kind::scan};
/// Imports, exports, clones or checks configurations.
inline constexpr call_cost transfer{queue_kind::transfer};

// Actors or other nodes do the work, so the queue limits the requests that are in progress:

/// Makes the actor of a connection search all names.
inline constexpr call_cost watch{queue_kind::watch};
/// Makes an actor of this node visit much of its data.
inline constexpr call_cost report{queue_kind::report};
/// Makes actors on all nodes visit much of their data.
inline constexpr call_cost cluster{queue_kind::cluster};
/// A replicated write that can be far larger than its request.
inline constexpr call_cost batch{queue_kind::batch};
/// Sends requests to the HTTP API of other nodes, sites or Nacos, and waits for them.
inline constexpr call_cost survey{queue_kind::survey};

/// For calls whose answer is usually ready in memory.
constexpr call_cost if_slow(call_cost x) { return call_cost(x.queue, true); }

} // namespace cost

} // namespace nacre
