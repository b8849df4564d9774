#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/base/error.hpp"
#include "actors/tables/service_view.hpp"
#include "protocol/wire/record_version.hpp"

/// Predicts the effect of a change of overrides. Pure, any thread.
namespace nacre {

/// A change that an operator requests.
struct override_wish {
  /// `ip` or `ip:port`.
  std::string address;
  /// Empty for all clusters of instances.
  std::string cluster;
  /// Remove the overrides. The values below are unused then.
  bool removes = false;
  /// The only part that changes. The reason in `terms` selects one of the `offline` parts.
  std::optional<override_part::kind> part;
  std::optional<double> weight;
  std::optional<bool> enabled;
  std::optional<metadata_map> metadata;
  override_terms terms;
  /// The time until the end in `terms`. 0: no end.
  milliseconds lasts{0};
  /// See `override_part::mode::releasing`.
  bool releases = false;
};

/// Who makes a change, and when.
struct override_origin {
  std::string by;
  std::int64_t at_ms = 0;
  /// The caller has seen what the change replaces.
  bool names_versions = false;
};

/// What takes the change of one part back.
struct undo_step {
  /// The earlier part, or the removal of a new one.
  part_change change;
  /// The version that the change leaves.
  std::string if_version;
};

/// The effect on one service.
struct override_plan {
  service_ref service;
  /// Whether the service has such an override or, if overrides are set, such an instance.
  bool found = false;
  /// The changed overrides, as `ip:port:cluster`.
  std::vector<std::string> instances;
  std::vector<part_change> changes;
  /// The parts that the changes replace.
  version_set versions;
  std::vector<undo_step> undo;
  /// Why the change can't be made. Nothing if it can.
  std::optional<outcome> refusal;
  /// When one of the overrides was last set. 0 if there is none.
  std::int64_t set_ms = 0;
  /// One of the overrides remains.
  bool keeps_override = false;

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
};

/// Collects changes of the overrides of one service.
class override_planner {
public:
  override_planner(service_view_ptr service, override_origin origin)
    : service_(std::move(service)), origin_(std::move(origin)) {}

  /// @returns the versions of the instances that it means
  version_set add(const override_wish& wish);

  /// @param doubted clients that may have died. They don't count as what remains after the change
  override_plan finish(const std::vector<client_id>& doubted = {}) &&;

private:
  struct edited {
    /// Null if only the override of the instance is left.
    const instance* published = nullptr;
    std::vector<override_part> parts;
    bool asks_for_state = false;
  };

  void change(const std::string& id, const instance* published, const override_wish& wish,
              version_set& versions);
  override_ptr store_parts(const std::string& id, const edited& x);
  void compare(override_table next, const std::vector<client_id>& doubted);

  service_view_ptr service_;
  override_origin origin_;
  std::map<std::string, edited> edits_;
  override_plan plan_;
};

} // namespace nacre
