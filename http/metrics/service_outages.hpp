#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "actors/node_context.hpp"

/// Finds the services whose consumers have no instance to call. Any thread.
namespace nacre {

/// Instances that consumers don't get, with overrides applied.
struct absent_instances {
  /// Those that are enabled.
  std::uint32_t unhealthy = 0;
  std::uint32_t offline = 0;
  /// The part of `offline` that has an override.
  std::uint32_t taken_offline = 0;
};

absent_instances count_absent(const service_view& x);

/// The services without a usable instance, except those that have long been empty and unused.
std::vector<service_view_ptr> unavailable_services(const node_context& node);

/// How many of them deserve an alert: they have had instances, have subscribers on this node, and
/// were not taken offline by an operator.
std::size_t count_outages(const node_context& node);

} // namespace nacre
