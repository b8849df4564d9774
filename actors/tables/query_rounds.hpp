#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>

#include "actors/tables/service_view.hpp"

namespace nacre {

/// Lets queries that wait for a long list at the same time share one rendering of it. A round takes
/// queries until the first of them runs. So each view that they share is newer than all of them.
/// If a list is rendered again and again, the next round waits a little, and so takes more queries.
class query_rounds {
public:
  /// Adds a query to the open round. Thread-safe.
  /// @returns a function that runs the query in that round. Only one thread may call these
  std::function<void(const std::function<void()>& query)> join();

  /// Replaces both with those of the first query of this service in the running round, if any.
  /// @param least_ref_time was read before `view`
  static void share(service_view_ptr& view, wall_time& least_ref_time);

private:
  struct round;

  void begin();
  void note_rendering(const service_view& view);

  static thread_local round* running_;
  std::mutex lock_;
  std::weak_ptr<round> open_;
  // Only for the thread that runs the queries:
  /// Until when another rendering of each service counts as a repeated one.
  std::map<service_ref, steady_time> rendered_;
  steady_time next_begin_{};
};

} // namespace nacre
