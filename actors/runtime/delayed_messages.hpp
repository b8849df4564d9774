#pragma once

#include <condition_variable>
#include <mutex>

#include <caf/detail/simple_actor_clock.hpp>

namespace nacre {

/// Delivers delayed messages and request timeouts. CAF's own clock wakes its thread for every new
/// one, and blocks senders if that thread falls behind. This one wakes its thread only if the new
/// message is due first. Thread-safe.
class delayed_messages final : public caf::detail::simple_actor_clock {
public:
  /// Delivers each message when it is due. Returns after `end`, and drops the remaining ones.
  void run();
  void end();

  void set_ordinary_timeout(time_point due, caf::abstract_actor* self, caf::atom_value type,
                            std::uint64_t id) override;
  void set_multi_timeout(time_point due, caf::abstract_actor* self, caf::atom_value type,
                         std::uint64_t id) override;
  void set_request_timeout(time_point due, caf::abstract_actor* self, caf::message_id id) override;
  void cancel_ordinary_timeout(caf::abstract_actor* self, caf::atom_value type) override;
  void cancel_request_timeout(caf::abstract_actor* self, caf::message_id id) override;
  void cancel_timeouts(caf::abstract_actor* self) override;
  void schedule_message(time_point due, caf::strong_actor_ptr receiver,
                        caf::mailbox_element_ptr content) override;
  void schedule_message(time_point due, caf::group target, caf::strong_actor_ptr sender,
                        caf::message content) override;
  void cancel_all() override;

private:
  /// Calls `f` under the lock. Wakes the thread if a message is now due earlier.
  template <class F>
  void change(F f);

  /// Removes the first message if it is due. Null otherwise. Needs the lock.
  unique_delayed_event_ptr take_due();

  std::mutex lock_;
  std::condition_variable changed_;
  /// When the thread wakes up by itself.
  time_point wakes_at_ = time_point::max();
  bool ended_ = false;
};

} // namespace nacre
