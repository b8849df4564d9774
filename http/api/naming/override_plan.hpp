#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/tables/service_view.hpp"
#include "protocol/model/override_change.hpp"

/// Predicts the effect of a change of overrides. Pure, any thread.
namespace nacre {

/// A change that an operator requests.
struct override_wish {
  /// `ip` or `ip:port`.
  std::string address;
  /// Empty for all clusters of instances.
  std::string cluster;
  /// Remove the overrides. The fields below are unused then.
  bool removes = false;
  std::optional<double> weight;
  std::optional<bool> enabled;
  std::optional<metadata_map> metadata;
  override_terms terms;
  /// The time until the end in `terms`. 0: no end.
  milliseconds lasts{0};
};

/// The effect on one service.
struct override_plan {
  service_ref service;
  /// Whether the service has such an override or, if overrides are set, such an instance.
  bool found = false;
  std::vector<override_change> changes;
  override_terms terms;
  /// Overrides to remove, as `ip:port:cluster`. Also those that would no longer change anything.
  std::vector<std::string> removals;
  /// The overrides of the service before the change. May be null.
  override_table_ptr earlier;

  /// Number of usable instances before and after the change. If none was usable, the number of
  /// those that consumers call nevertheless.
  std::size_t available_before = 0;
  std::size_t available_after = 0;
  std::size_t usable_after = 0;
  double protect_threshold = 0.0;
  /// So few instances are healthy afterwards that consumers also get the unhealthy ones.
  bool reaches_protection = false;
  /// Number of clients of this node that are notified of the change.
  std::size_t subscribers = 0;
  /// The change removes the end of earlier ones. This is the latest, or 0.
  std::int64_t removed_end_ms = 0;
  /// An override disables its instance afterwards, although this change doesn't ask for that.
  bool stays_offline = false;

  bool empty() const { return changes.empty() && removals.empty(); }
};

/// @param doubted clients that may have died. They don't count as what remains after the change
override_plan plan_overrides(const service_view& service, const override_wish& wish,
                             const std::vector<client_id>& doubted = {});

} // namespace nacre
