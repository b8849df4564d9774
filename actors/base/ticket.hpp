#pragma once

#include <atomic>
#include <memory>
#include <utility>

#include "actors/base/error.hpp"

namespace nacre {

/// The answer to a write, for a client or a thread that waits for it. The ticket travels with the
/// write from actor to actor, and the last one completes it. If it gets lost because an actor
/// fails, it completes itself with `ec::unavailable`, so no caller waits forever. Thread-safe.
class ticket {
public:
  ticket() = default;
  ticket(const ticket&) = delete;
  ticket& operator=(const ticket&) = delete;
  virtual ~ticket() = default;

  /// Only the first call has an effect.
  void complete(outcome result) {
    if (!done_.exchange(true))
      deliver(std::move(result));
  }

  /// False once the client has gone.
  virtual bool is_awaited() const { return true; }

protected:
  static outcome interrupted() {
    return {ec::unavailable, "the write was interrupted, please try again"};
  }

  /// The destructor of the most derived class must call this.
  void complete_if_dropped() { complete(interrupted()); }

  bool done() const { return done_; }

private:
  virtual void deliver(outcome result) = 0;

  std::atomic<bool> done_{false};
};

/// Null if no one needs the answer.
using ticket_ptr = std::shared_ptr<ticket>;

inline void complete(const ticket_ptr& x, outcome result = {}) {
  if (x)
    x->complete(std::move(result));
}

} // namespace nacre
