#pragma once

#include <condition_variable>
#include <mutex>
#include <thread>

#include "actors/base/pause_detector.hpp"
#include "config/thread_name.hpp"

namespace nacre {

/// Notices that the whole process was paused. Its thread does nothing else, so a busy node doesn't
/// count as paused, as it would if an actor ticked.
class pause_watch {
public:
  pause_watch() {
    detector_.start(steady_now());
    thread_ = std::jthread([this](const std::stop_token& stop) { tick_until(stop); });
  }

  /// Any thread.
  bool was_paused() const { return detector_.is_catching_up(steady_now()); }

private:
  void tick_until(const std::stop_token& stop) {
    name_thread("nacre-pauses");
    std::mutex lock;
    std::condition_variable_any stopped;
    for (std::unique_lock guard(lock); !stop.stop_requested(); detector_.tick(steady_now()))
      stopped.wait_for(guard, stop, pause_detector::tick_interval, [] { return false; });
  }

  pause_detector detector_;
  std::jthread thread_;
};

} // namespace nacre
