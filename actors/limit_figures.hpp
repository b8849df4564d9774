#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "actors/node_context.hpp"

namespace nacre {

/// A limit of this node and its current use.
struct limit_figures {
  std::string_view name;
  /// The label of its metrics.
  std::string_view metric;
  /// The option that sets it. Empty if there is none.
  std::string_view key;
  /// 0 if there is no limit.
  std::int64_t max = 0;
  std::int64_t use = 0;
  std::optional<std::int64_t> peak = std::nullopt;
  std::optional<std::int64_t> refused = std::nullopt;
  /// The node makes room by itself, so operators need not act.
  bool drops_oldest = false;

  bool is_reached() const { return max > 0 && use >= max; }
  /// Whether operators should act before the limit is reached.
  bool is_close() const {
    return max > 0 && !drops_oldest && static_cast<double>(use) >= 0.8 * static_cast<double>(max);
  }
};

/// The limits for all followed sites together. The rest is reserved for local clients.
struct foreign_limits {
  std::int64_t instances = 0;
  std::int64_t services = 0;
  std::int64_t bytes = 0;
};

foreign_limits foreign_limits_of(const node_context& node);

/// All limits. Fast, however much the node holds.
std::vector<limit_figures> limits_of(const node_context& node);

} // namespace nacre
