#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>

#include "api/client_core.hpp"

namespace nacre::sdk {

/// An object with a callback of the application. There is one call at a time, and it gets the
/// latest state, so a slow callback skips what has changed in the meantime.
class callback_source : public std::enable_shared_from_this<callback_source> {
public:
  callback_source(std::shared_ptr<client_core> core, bool has_callback)
    : core_(std::move(core)), has_callback_(has_callback) {}
  virtual ~callback_source() = default;

  client_core& core() const { return *core_; }

  /// Waits for the first state. Outside of callbacks, also waits until its callback has returned.
  error wait(std::chrono::milliseconds at_most);

  /// Afterwards, there are no calls. Waits for the one that is running, except inside of it.
  void end();

  /// Whether a server reports changes.
  std::atomic<bool> is_current{false};
  /// Why no server reports changes, if known. Guarded by the lock of the core.
  error problem;

protected:
  /// Call this after storing a new state, without the lock.
  void announce_change();
  void set_source(bool current, const error& why);

  /// Returns what to call. Runs with the lock.
  virtual std::function<void()> next_call() = 0;
  /// Destroys the callback of the application, in a thread of the application.
  virtual void drop_callback() = 0;

private:
  /// Calls the application soon. Don't call this with the lock of the core.
  void request_call();
  void run();
  void finish_call();

  const std::shared_ptr<client_core> core_;
  const bool has_callback_;
  // With the lock of the core:
  bool is_known_ = false;
  bool is_delivered_ = false;
  bool is_queued_ = false;
  bool is_running_ = false;
  bool is_requested_again_ = false;
  bool has_ended_ = false;
  /// `end` was called in the callback, which still needs its function.
  bool must_drop_ = false;
  std::thread::id runner_;
};

} // namespace nacre::sdk
