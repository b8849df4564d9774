#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <string>

#include <boost/asio/thread_pool.hpp>

#include "actors/base/error.hpp"

namespace nacre {

/// Runs slow reads on a thread of their own, because on an I/O thread all its connections would
/// wait. Runs one at a time. Client addresses take turns, so that none can delay the others for
/// long. Any thread may post.
class slow_reads {
public:
  /// @param waiting_max one address may use a quarter of it
  explicit slow_reads(std::size_t waiting_max = 1'000);

  /// @param address the client's address
  /// @returns `ec::unavailable` after `stop`, or if too many reads are waiting, in total or from
  ///          this address
  outcome post(const std::string& address, std::function<void()> read);

  /// Drops all waiting reads, and returns when the current one is done.
  void stop();

private:
  void run_next();

  const std::size_t waiting_max_;
  std::mutex lock_;
  std::map<std::string, std::deque<std::function<void()>>> waiting_;
  std::size_t waiting_count_ = 0;
  bool stopped_ = false;
  /// Each address with waiting reads once, the next one first.
  std::deque<std::string> turns_;
  boost::asio::thread_pool thread_{1};
};

} // namespace nacre
