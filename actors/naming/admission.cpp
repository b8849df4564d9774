#include "actors/naming/admission.hpp"

#include <algorithm>
#include <numeric>

namespace nacre {

namespace {

/// Maximum size of one client's instances in one service. They must fit into one message to another
/// node, and those are limited to 16 MiB.
constexpr std::size_t publication_bytes_max = 8 * 1024 * 1024;

outcome memory_limit_reached(const memory_budget& memory) {
  return {ec::limit_reached, "memory limit reached (" + std::to_string(memory.max())
                               + " bytes): new data is rejected"};
}

std::size_t metadata_length_of(const instance_list& instances) {
  return std::accumulate(
    instances.begin(), instances.end(), std::size_t{0},
    [](std::size_t sum, auto& x) { return sum + metadata_length(x.metadata); });
}

std::size_t bytes_of(const instance_list& instances) {
  return std::accumulate(instances.begin(), instances.end(), std::size_t{0},
                         [](std::size_t sum, auto& x) { return sum + wire_bytes(x); });
}

} // namespace

outcome admit_instances(node_context& context, const publication* before,
                        const instance_list& now) {
  auto& refused = context.naming.refused.instances;
  if (bytes_of(now) > publication_bytes_max)
    return limit_reached(context, refused,
                         "too much data: the instances of one client in one service are limited to "
                           + std::to_string(publication_bytes_max) + " bytes");
  auto held = before ? before->instances.size() : 0;
  auto more = now.size() - std::min(now.size(), held);
  auto max = context.options.limits.instances_max;
  if (more > 0
      && context.naming.instances + static_cast<std::int64_t>(more)
           > static_cast<std::int64_t>(max))
    return limit_reached(context, refused, "instance limit reached (" + std::to_string(max) + ')');
  auto& memory = context.memory.all;
  memory.update(context.clock.steady());
  if (!memory.spent())
    return {};
  bool needs_more =
    !before || more > 0 || metadata_length_of(now) > metadata_length_of(before->instances);
  return needs_more && !memory.admits(context.clock.steady()) ? memory_limit_reached(memory)
                                                              : outcome{};
}

outcome admit_subscription(node_context& context, const subscriber* before,
                           const std::string& clusters) {
  auto& memory = context.memory.all;
  bool is_new = !before || !before->wants(clusters);
  return is_new && !memory.admits(context.clock.steady()) ? memory_limit_reached(memory)
                                                          : outcome{};
}

} // namespace nacre
