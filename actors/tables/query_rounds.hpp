#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>

#include "actors/base/fetch_max.hpp"
#include "actors/base/node_clock.hpp"
#include "actors/tables/service_view.hpp"

namespace nacre {

/// Lets queries that wait for a long list at the same time share one rendering of it. A round takes
/// queries until the first of them runs. So each view that they share is newer than all of them.
/// If sharing has saved a rendering, the next round waits a little, and so takes more queries.
class query_rounds {
public:
  /// Adds a query to the open round. Thread-safe.
  /// @returns a function that runs the query in that round. Only one thread may call these
  std::function<void(const std::function<void()>& query)> join();

  /// This view is pushed. Queries get no earlier one afterwards. Thread-safe.
  void note_push(const service_view& x) {
    if (x.has_long_list())
      fetch_max(pushed_ms_, to_ms(x.ref_time));
  }

  /// Replaces both with those of an earlier query of this service in the running round, if any.
  /// @param least_ref_time was read before `view`
  static void share(service_view_ptr& view, wall_time& least_ref_time, const node_clock& clock);

  /// Pauses the calling thread. Set before queries arrive.
  std::function<void(steady_time)> wait_until = [](steady_time) {};

private:
  struct round;

  void begin();

  static thread_local round* running_;
  std::mutex lock_;
  std::weak_ptr<round> open_;
  std::atomic<std::int64_t> pushed_ms_{0};
  /// Only for the thread that runs the queries.
  steady_time next_begin_{};
};

} // namespace nacre
