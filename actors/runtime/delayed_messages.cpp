#include "actors/runtime/delayed_messages.hpp"

#include <utility>

namespace nacre {

template <class F>
void delayed_messages::change(F f) {
  {
    std::lock_guard guard(lock_);
    f();
    if (schedule_.empty() || schedule_.begin()->first >= wakes_at_)
      return;
    wakes_at_ = schedule_.begin()->first;
  }
  changed_.notify_one();
}

void delayed_messages::set_ordinary_timeout(time_point due, caf::abstract_actor* self,
                                            caf::atom_value type, std::uint64_t id) {
  change([&] { simple_actor_clock::set_ordinary_timeout(due, self, type, id); });
}

void delayed_messages::set_multi_timeout(time_point due, caf::abstract_actor* self,
                                         caf::atom_value type, std::uint64_t id) {
  change([&] { simple_actor_clock::set_multi_timeout(due, self, type, id); });
}

void delayed_messages::set_request_timeout(time_point due, caf::abstract_actor* self,
                                           caf::message_id id) {
  change([&] { simple_actor_clock::set_request_timeout(due, self, id); });
}

void delayed_messages::cancel_ordinary_timeout(caf::abstract_actor* self, caf::atom_value type) {
  change([&] { simple_actor_clock::cancel_ordinary_timeout(self, type); });
}

void delayed_messages::cancel_request_timeout(caf::abstract_actor* self, caf::message_id id) {
  change([&] { simple_actor_clock::cancel_request_timeout(self, id); });
}

void delayed_messages::cancel_timeouts(caf::abstract_actor* self) {
  change([&] { simple_actor_clock::cancel_timeouts(self); });
}

void delayed_messages::schedule_message(time_point due, caf::strong_actor_ptr receiver,
                                        caf::mailbox_element_ptr content) {
  change(
    [&] { simple_actor_clock::schedule_message(due, std::move(receiver), std::move(content)); });
}

void delayed_messages::schedule_message(time_point due, caf::group target,
                                        caf::strong_actor_ptr sender, caf::message content) {
  change([&] {
    simple_actor_clock::schedule_message(due, std::move(target), std::move(sender),
                                         std::move(content));
  });
}

void delayed_messages::cancel_all() {
  schedule_map gone; // freed outside the lock, as this may destroy actors
  change([&] {
    actor_lookup_.clear();
    gone.swap(schedule_);
  });
}

delayed_messages::unique_delayed_event_ptr delayed_messages::take_due() {
  auto first = schedule_.begin();
  if (first == schedule_.end() || first->first > now())
    return nullptr;
  auto x = std::move(first->second);
  if (x->backlink != actor_lookup_.end())
    actor_lookup_.erase(x->backlink);
  schedule_.erase(first);
  return x;
}

void delayed_messages::run() {
  std::unique_lock guard(lock_);
  while (!ended_) {
    if (auto x = take_due()) {
      guard.unlock();
      ship(*x);
      x.reset();
      guard.lock();
      continue;
    }
    wakes_at_ = schedule_.empty() ? time_point::max() : schedule_.begin()->first;
    if (schedule_.empty()) // the latest time would overflow where the library converts it
      changed_.wait(guard);
    else // timers for the same millisecond share one wakeup
      changed_.wait_until(guard, std::chrono::ceil<std::chrono::milliseconds>(wakes_at_));
  }
  guard.unlock();
  cancel_all();
}

void delayed_messages::end() {
  {
    std::lock_guard guard(lock_);
    ended_ = true;
  }
  changed_.notify_one();
}

} // namespace nacre
