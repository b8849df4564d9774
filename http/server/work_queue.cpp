#include "http/server/work_queue.hpp"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <utility>

#include "actors/runtime/batch_threads.hpp"
#include "config/thread_name.hpp"

namespace nacre {

struct work_queue::state : std::enable_shared_from_this<state> {
  state(bounds x, std::shared_ptr<queue_load> shared) : limits(x), load(std::move(shared)) {}

  void run(const char* name) {
    name_thread(name);
    set_batch_work(true); // don't interrupt the I/O threads, which answer short requests
    while (auto job = next_job())
      job(limits.slots != 0 ? take_slot() : nullptr);
  }

  /// Waits for a job and a free slot. Null after `stop`.
  queued_job next_job() {
    std::unique_lock guard(lock);
    changed.wait(guard, [this] { return stopped || !turns.empty(); });
    auto may_go_on = [this] { return stopped || limits.slots == 0 || held.size() < limits.slots; };
    if (!may_go_on())
      if (auto [oldest, timeout] = *held.begin(); !changed.wait_until(guard, timeout, may_go_on))
        held.erase(oldest);
    if (stopped)
      return nullptr;
    auto own = waiting.find(turns.front());
    turns.pop_front();
    auto job = std::move(own->second.front());
    own->second.pop_front();
    --waiting_count;
    load->waiting += -1;
    if (own->second.empty())
      waiting.erase(own);
    else
      turns.push_back(own->first);
    return job;
  }

  work_slot take_slot() {
    auto release = [self = shared_from_this(), number = ++last_slot](const void*) {
      std::lock_guard guard(self->lock);
      self->held.erase(number);
      self->changed.notify_one();
    };
    work_slot slot(this, release);
    std::lock_guard guard(lock);
    held[last_slot] = std::chrono::steady_clock::now() + limits.slot_timeout;
    return slot;
  }

  const bounds limits;
  const std::shared_ptr<queue_load> load;
  std::uint64_t last_slot = 0;
  /// Guards the members below.
  std::mutex lock;
  std::condition_variable changed;
  std::map<std::string, std::deque<queued_job>> waiting;
  std::size_t waiting_count = 0;
  /// Each address with waiting jobs once, the next one first.
  std::deque<std::string> turns;
  /// When each slot times out, by its number.
  std::map<std::uint64_t, std::chrono::steady_clock::time_point> held;
  bool stopped = false;
};

work_queue::work_queue(const char* name, bounds limits, std::shared_ptr<queue_load> load)
  : state_(std::make_shared<state>(limits, std::move(load))), thread_(&state::run, state_, name) {}

outcome work_queue::post(const std::string& address, queued_job job) {
  auto& x = *state_;
  std::lock_guard guard(x.lock);
  if (x.stopped)
    return {ec::unavailable, "the node is stopping"};
  auto own = x.waiting.find(address);
  if (x.waiting_count == x.limits.waiting_max
      || (own != x.waiting.end() && own->second.size() == x.limits.waiting_max / 4)) {
    x.load->refused.add(steady_now(),
                        "too many slow requests are waiting, the latest from " + address);
    return {ec::unavailable, "too many slow requests are waiting, try again later"};
  }
  if (own == x.waiting.end()) {
    own = x.waiting.try_emplace(address).first;
    x.turns.push_back(address);
  }
  own->second.push_back(std::move(job));
  ++x.waiting_count;
  x.load->waiting += 1;
  x.changed.notify_one();
  return {};
}

void work_queue::pause_until(steady_time end) {
  std::unique_lock guard(state_->lock);
  if (auto left = end - steady_now(); left > milliseconds(0))
    state_->changed.wait_for(guard, left, [this] { return state_->stopped; });
}

void work_queue::stop() {
  decltype(state::waiting) dropped; // destroyed without the lock, because that may post answers
  {
    std::lock_guard guard(state_->lock);
    state_->stopped = true;
    dropped.swap(state_->waiting);
  }
  state_->changed.notify_one();
  if (thread_.joinable())
    thread_.join();
}

} // namespace nacre
