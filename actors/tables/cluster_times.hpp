#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include <boost/container/small_vector.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>

#include "actors/runtime/clocks.hpp"
#include "containers/shared_text.hpp"

namespace nacre {

/// A time for each cluster of a service. Keeps only the clusters that were set last.
class cluster_times {
public:
  /// @param now not earlier than in the previous call
  void set(const shared_text& cluster, wall_time now);

  bool is_at(const shared_text& cluster, wall_time time) const;

  /// The latest time of these clusters, or of all if there are none.
  std::optional<wall_time> latest_of(std::span<const std::string_view> wanted) const;

private:
  /// The latest first.
  boost::container::small_vector<std::pair<shared_text, wall_time>, 1> times_;
};

/// For each cluster, the time of the last change that may have removed an enabled or a usable
/// instance.
struct instance_losses : boost::intrusive_ref_counter<instance_losses, boost::thread_safe_counter> {
  cluster_times enabled;
  cluster_times usable;
};

} // namespace nacre
