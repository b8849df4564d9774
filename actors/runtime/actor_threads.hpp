#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <string>
#include <system_error>
#include <thread>
#include <vector>

#include <caf/scheduler/abstract_coordinator.hpp>

#include "actors/runtime/delayed_messages.hpp"

namespace nacre {

/// Returns the error message for a thread that failed to start, with advice on how to fix it.
std::string explain_thread_failure(const std::system_error& failure);

/// The queue of actors that have messages to handle, shared by all actor threads. Thread-safe.
class ready_actors {
public:
  void add(caf::resumable* x);

  /// Removes the first actor. Waits until there is one.
  caf::resumable* take();

  bool empty();

private:
  std::mutex lock_;
  std::condition_variable added_;
  std::deque<caf::resumable*> waiting_;
};

/// Runs the actors of a system. CAF's own threads look up the id of each actor they run, for a log
/// that Debian's build doesn't have. To use this class, call `config.load<actor_threads>()`.
class actor_threads final : public caf::scheduler::abstract_coordinator {
public:
  using abstract_coordinator::abstract_coordinator;

  static caf::actor_system::module* make(caf::actor_system& system, caf::detail::type_list<>);

  void enqueue(caf::resumable* x) override { ready_.add(x); }
  delayed_messages& clock() noexcept override { return delayed_; }

protected:
  void start() override;
  void stop() override;

private:
  /// Runs `run` in a new thread and calls the actor system's thread hooks for it.
  template <class F>
  std::thread started(const char* name, F run);

  /// Runs actors until it takes null from the queue.
  void run_actors();

  ready_actors ready_;
  delayed_messages delayed_;
  std::vector<std::thread> threads_;
  std::thread clock_thread_;
};

} // namespace nacre
