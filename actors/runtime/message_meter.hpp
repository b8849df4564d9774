#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <typeinfo>
#include <vector>

#include "actors/runtime/clocks.hpp"

namespace nacre {

struct actor_kind;

/// One type of message to one kind of actor. All of them are created before `main`.
struct message_type {
  message_type(const actor_kind& receiver, const std::type_info& message,
               const char* event_name) noexcept;

  /// Such as `client_register_service`.
  std::string name() const;

  const actor_kind& kind;
  const std::type_info& type;
  /// See `event_of`.
  const char* const event;
  const std::size_t index;
};

/// Counts and times the messages of a node's actors, and knows which handlers are running. Each
/// thread writes only its own figures, and any thread may read them.
class message_meter {
  using nanoseconds = std::chrono::nanoseconds;
  static constexpr auto relaxed = std::memory_order_relaxed;

  struct counters {
    std::atomic<const message_type*> type{nullptr};
    std::atomic<std::uint64_t> count{0};
    std::atomic<nanoseconds> busy{};
    std::atomic<nanoseconds> slowest{};
  };

  struct alignas(64) thread_figures {
    thread_figures();

    /// When the running handler started. Zero if there is none.
    std::atomic<nanoseconds> since{};
    std::atomic<std::uint64_t> actor{0};
    std::atomic<const message_type*> running{nullptr};
    std::vector<counters> by_type;
  };

public:
  message_meter();

  /// Exists while a handler runs.
  class measurement {
  public:
    /// @param lasted receives the time at the end
    measurement(message_meter& meter, const message_type& type, std::uint64_t actor,
                nanoseconds& lasted);
    measurement(const measurement&) = delete;
    measurement& operator=(const measurement&) = delete;
    ~measurement();

  private:
    thread_figures& figures_;
    nanoseconds& lasted_;
  };

  struct total {
    const message_type* type = nullptr;
    std::uint64_t count = 0;
    nanoseconds busy{};
    nanoseconds slowest{};
  };

  /// The totals for each message type seen so far, busiest first.
  std::vector<total> totals() const;

  struct running_handler {
    const message_type* type = nullptr;
    milliseconds lasts{};
  };

  /// The handlers that have been running for at least this time, by the id of their actor.
  std::map<std::uint64_t, running_handler> running_for(milliseconds time) const;

private:
  thread_figures& of_this_thread();

  /// Tests run several nodes on one thread.
  const std::uint64_t id_;
  mutable std::mutex lock_;
  std::map<std::thread::id, thread_figures> threads_;
};

} // namespace nacre
