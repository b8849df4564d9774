#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <thread>

#include "actors/api_environment.hpp"
#include "actors/base/queue_load.hpp"

namespace nacre {

/// Runs jobs one at a time on its own thread, because on an I/O thread all connections would wait.
/// Client addresses take turns, so that none can delay the others for long. Any thread may post.
class work_queue {
public:
  struct bounds {
    /// One address may use a quarter of it.
    std::size_t waiting_max = 1'000;
    /// No job starts while this many `work_slot`s are held. 0: jobs get no slot.
    std::size_t slots = 0;
    /// After this time, a slot counts as free, so that a hanging actor doesn't block the queue.
    milliseconds slot_timeout{5'000};
  };

  /// @param name of its thread
  work_queue(const char* name, bounds limits,
             std::shared_ptr<queue_load> load = std::make_shared<queue_load>());
  ~work_queue() { stop(); }

  /// @returns `ec::unavailable` after `stop`, or if too many jobs are waiting, in total or from
  ///          this client address
  outcome post(const std::string& address, queued_job job);

  /// For a job: blocks until then, or until `stop`.
  void pause_until(steady_time end);

  /// Drops all waiting jobs, and returns when the current one is done.
  void stop();

private:
  struct state;

  /// Shared with the slots, which may outlive the queue.
  const std::shared_ptr<state> state_;
  std::thread thread_;
};

} // namespace nacre
