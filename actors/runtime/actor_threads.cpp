#include "actors/runtime/actor_threads.hpp"

#include <cstdlib>
#include <iostream>

#include <caf/actor_system.hpp>
#include <caf/execution_unit.hpp>
#include <caf/logger.hpp>
#include <caf/resumable.hpp>

#include "config/thread_name.hpp"

namespace nacre {

namespace {

/// Given to an actor while it runs, so that it can schedule the actors it sends messages to.
class actor_thread final : public caf::execution_unit {
public:
  actor_thread(caf::actor_system& system, ready_actors& ready)
    : execution_unit(&system), ready_(ready) {}

  void exec_later(caf::resumable* x) override { ready_.add(x); }

private:
  ready_actors& ready_;
};

} // namespace

std::string explain_thread_failure(const std::system_error& failure) {
  return "can't start a thread: " + failure.code().message()
         + (failure.code() == std::errc::operation_not_permitted
              ? ". Upgrade the container runtime, or use the static build of nacre"
              : ". Raise the limit of processes (ulimit -u, TasksMax= of systemd, --pids-limit)");
}

void ready_actors::add(caf::resumable* x) {
  {
    std::lock_guard guard(lock_);
    waiting_.push_back(x);
  }
  added_.notify_one();
}

caf::resumable* ready_actors::take() {
  std::unique_lock guard(lock_);
  added_.wait(guard, [this] { return !waiting_.empty(); });
  auto* x = waiting_.front();
  waiting_.pop_front();
  return x;
}

bool ready_actors::empty() {
  std::lock_guard guard(lock_);
  return waiting_.empty();
}

caf::actor_system::module* actor_threads::make(caf::actor_system& system,
                                               caf::detail::type_list<>) {
  return new actor_threads(system);
}

template <class F>
std::thread actor_threads::started(const char* name, F run) {
  return std::thread([this, name, run] {
    name_thread(name);
    system().thread_started();
    run();
    system().thread_terminates();
  });
}

void actor_threads::start() try {
  for (std::size_t i = 0; i < num_workers(); ++i)
    threads_.push_back(started("nacre-actors", [this] { run_actors(); }));
  clock_thread_ = started("nacre-delayed", [this] { delayed_.run(); });
  abstract_coordinator::start();
} catch (const std::system_error& failure) {
  // CAF aborts if its constructor fails. The node has not changed anything yet.
  std::cerr << "nacre: " << explain_thread_failure(failure) << std::endl;
  std::_Exit(1);
}

void actor_threads::stop() {
  for (std::size_t i = 0; i < threads_.size(); ++i)
    ready_.add(nullptr);
  for (auto& x : threads_)
    x.join();
  stop_actors();
  while (!ready_.empty()) // the actor threads have ended
    cleanup_and_release(ready_.take());
  delayed_.end();
  clock_thread_.join();
}

void actor_threads::run_actors() {
  actor_thread here(system(), ready_);
  while (auto* x = ready_.take()) {
    // Spawning an actor sets this, and CAF would then look up ids for its log.
    caf::logger::set_current_actor_system(nullptr);
    if (x->resume(&here, max_throughput()) == caf::resumable::resume_later)
      ready_.add(x);
    else
      intrusive_ptr_release(x);
  }
}

} // namespace nacre
