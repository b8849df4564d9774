#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "actors/tables/history.hpp"
#include "actors/tables/publication.hpp"
#include "actors/tables/trace_ring.hpp"
#include "protocol/model/service_metadata.hpp"

/// Compares two states and returns the differences as entries for the history of a service. Pure
/// functions, any thread.
namespace nacre {

/// An entry of the history, without the client and the cause.
struct change {
  change_kind what;
  /// Addresses of the instances, separated by commas, or the name of the cluster. An entry names a
  /// few instances. Further ones get another entry, so that entries stay small.
  std::string about;
  /// Author and time (ms since 1970), if they are stored with the change.
  std::string by = {};
  std::int64_t at_ms = 0;

  friend bool operator==(const change&, const change&) = default;
};

/// Adds an entry to a step of the trace, which names the first one and counts their instances.
void add_to_step(trace_step& step, const change& x);

/// Classifies a change of an instance. A change of its health takes precedence over all others.
change_kind kind_of_update(const instance& before, const instance& now);

/// Changes of the instances of one gRPC client. Null means no instances.
/// @param is_listed whether another client has the instance, as after a move to another node. Its
/// removal is then no change
std::vector<change> instance_changes(const publication* before, const publication* now,
                                     const std::function<bool(const instance&)>& is_listed = {});

/// Changes of the overrides of a service's instances. If one is removed, its instance has its own
/// values again. Removed overrides without an instance are left out.
std::vector<change> override_changes_of(const override_table_ptr& before,
                                        const override_table_ptr& now,
                                        const publication_set& published);

/// Changes of the settings of a service. Null means no settings.
/// @param existed whether the service was listed before the change
std::vector<change> settings_changes(const service_metadata_ptr& before,
                                     const service_metadata_ptr& now, bool existed);

} // namespace nacre
