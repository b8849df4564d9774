#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <thread>
#include <vector>

#include <boost/asio/io_context.hpp>

#include "net/read_delay.hpp"
#include "net/socket_events.hpp"

namespace nacre {

/// The event loop of one I/O thread: tasks and timers run in `io`, and `sockets` notifies
/// connections.
struct io_thread {
  boost::asio::io_context io{1};
  socket_events sockets{io};
};

/// The threads that read and write all sockets of the node. A connection stays on one thread, so
/// its data needs no lock.
class io_threads {
public:
  /// @param count 0 for one thread per usable core
  explicit io_threads(std::size_t count);
  ~io_threads();
  io_threads(const io_threads&) = delete;
  io_threads& operator=(const io_threads&) = delete;

  /// Starts the threads. Tasks that were posted before run then.
  void start();

  /// Stops each thread after its current handler. Must not be called on one of the threads.
  void stop();

  std::size_t size() const { return threads_.size(); }
  io_thread& at(std::size_t i) { return *threads_[i]; }

  /// The first thread's context, for code that needs only one.
  boost::asio::io_context& front() { return at(0).io; }

  /// How long received data may have waited for the slowest thread. Any thread.
  milliseconds longest_read_delay() const;

  /// Runs `task(i)` on each thread, and waits for all of them. If the threads are not running, the
  /// caller's thread runs the tasks. Must not be called on one of the threads.
  void on_each(const std::function<void(std::size_t)>& task);

  /// Like `on_each`, for the first thread alone.
  void on_front(const std::function<void()>& task) {
    on_each([&](std::size_t i) {
      if (i == 0)
        task();
    });
  }

  /// Waits until everything in the queues of the threads has run. Must not be called on one of
  /// them.
  void drain() {
    on_each([](std::size_t) {});
  }

  /// Runs `end(i)` on each thread until it returns false on all of them, because connections that
  /// were just closed still have handlers in the queue. Tries for at most `patience`, if given.
  /// Then drains the queues, so that no handler uses a closed connection later. Must not be called
  /// on one of the threads.
  void end_on_each(const std::function<bool(std::size_t)>& end,
                   std::optional<std::chrono::milliseconds> patience = std::nullopt);

private:
  struct running_thread : io_thread {
    /// Keeps the thread running while it has nothing to do.
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work{
      io.get_executor()};
    std::shared_ptr<const read_delay> delay;
    std::thread thread;
  };

  std::vector<std::unique_ptr<running_thread>> threads_;
  bool runs_ = false;
};

} // namespace nacre
