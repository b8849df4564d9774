#pragma once

#include <sched.h>

#include <caf/thread_hook.hpp>

namespace nacre {

/// Marks the calling thread, and those it starts later, as batch threads, or as normal ones. When a
/// batch thread wakes up, it doesn't interrupt the thread that woke it.
inline void set_batch_work(bool batch) {
  sched_param none{};
  sched_setscheduler(0, batch ? SCHED_BATCH : SCHED_OTHER, &none); // 0: the calling thread
}

/// Turns all threads of the actor system into batch threads. Then a message doesn't interrupt the
/// I/O thread that sent it, and the receiver handles all messages of a batch in one go. Actors of
/// the store that have their own threads undo this, because writes wait for them.
struct batch_threads final : caf::thread_hook {
  void init(caf::actor_system&) override {}
  void thread_started() override { set_batch_work(true); }
  void thread_terminates() override {}
};

} // namespace nacre
