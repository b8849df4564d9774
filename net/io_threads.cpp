#include "net/io_threads.hpp"

#include <algorithm>
#include <atomic>
#include <latch>

#include <boost/asio/post.hpp>

#include "config/thread_name.hpp"
#include "config/usable_cores.hpp"

namespace nacre {

io_threads::io_threads(std::size_t count) {
  if (count == 0)
    count = planned_cores();
  for (std::size_t i = 0; i < count; ++i)
    threads_.push_back(std::make_unique<running_thread>());
  // The first thread accepts all connections.
  auto first = read_delay::watch(at(0).io, at(0).sockets);
  for (std::size_t i = 0; i < count; ++i)
    threads_[i]->delay = i == 0 ? first : first->watch_next(at(i).io, at(i).sockets);
}

io_threads::~io_threads() { stop(); }

void io_threads::start() {
  try {
    for (auto& x : threads_)
      x->thread = std::thread([&io = x->io] {
        name_thread("nacre-io");
        io.run();
      });
  } catch (...) {
    stop(); // otherwise, `on_each` would wait for the threads that could not start
    throw;
  }
  runs_ = true;
}

void io_threads::stop() {
  for (auto& x : threads_)
    x->io.stop();
  for (auto& x : threads_)
    if (x->thread.joinable())
      x->thread.join();
  runs_ = false;
}

milliseconds io_threads::longest_read_delay() const {
  milliseconds longest{0};
  for (auto& x : threads_)
    longest = std::max(longest, x->delay->now());
  return longest;
}

void io_threads::on_each(const std::function<void(std::size_t)>& task) {
  if (!runs_) {
    for (std::size_t i = 0; i < size(); ++i)
      task(i);
    return;
  }
  std::latch done(static_cast<std::ptrdiff_t>(size()));
  for (std::size_t i = 0; i < size(); ++i)
    boost::asio::post(at(i).io, [&, i] {
      task(i);
      done.count_down();
    });
  done.wait();
}

void io_threads::end_on_each(const std::function<bool(std::size_t)>& end,
                             std::optional<std::chrono::milliseconds> patience) {
  auto began = std::chrono::steady_clock::now();
  std::atomic<bool> left{true};
  while (left && (!patience || std::chrono::steady_clock::now() < began + *patience)) {
    left = false;
    on_each([&](std::size_t i) {
      if (end(i))
        left = true;
    });
  }
  drain(); // a timer that expired before it was cancelled is still in the queue
}

} // namespace nacre
