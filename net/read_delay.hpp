#pragma once

#include <atomic>
#include <memory>
#include <vector>

#include "net/socket_events.hpp"
#include "protocol/time.hpp"

namespace nacre {

/// Measures how long received data waits for an I/O thread. The kernel reports descriptors in the
/// order in which they became ready, so a timer among the sockets is handled after all data that
/// arrived before it expired.
class read_delay final : public socket_user {
public:
  /// @throws std::system_error if the system has no timer for it
  static std::shared_ptr<read_delay> watch(boost::asio::io_context& io, socket_events& sockets);

  /// Watches a thread that gets its connections from this one. Their data waits for both threads in
  /// turn, so its timer is only set after this one was handled. Call it before the threads start.
  /// @throws std::system_error if the system has no timer for it
  std::shared_ptr<read_delay> watch_next(boost::asio::io_context& io, socket_events& sockets);

  explicit read_delay(boost::asio::io_context& io);
  ~read_delay() override;
  read_delay(const read_delay&) = delete;
  read_delay& operator=(const read_delay&) = delete;

  /// Data that arrived during this time before now may be unread. Zero while the thread keeps up.
  /// Any thread.
  milliseconds now() const;

private:
  static std::shared_ptr<read_delay> add_to(boost::asio::io_context& io, socket_events& sockets);
  std::size_t on_ready(readiness what, std::span<char> space) override;
  void on_read(std::string_view) override;
  void on_caught_up();
  /// Leaves a timer alone that is still to be handled.
  void arm(std::chrono::steady_clock::time_point at);

  boost::asio::io_context& io_;
  const int timer_;
  bool repeats_ = false;
  bool is_armed_ = false;
  std::vector<std::shared_ptr<read_delay>> next_;
  std::chrono::steady_clock::time_point due_;
  /// From then on, the timer after the last handled one is late.
  std::atomic<std::chrono::steady_clock::time_point> late_from_;
};

} // namespace nacre
