#pragma once

#include <deque>
#include <mutex>
#include <optional>
#include <vector>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include "outbound/probe/attempt.hpp"
#include "outbound/probe/refused_logins.hpp"

namespace nacre {

/// How long an attempt may take.
enum class probe_wait : std::uint8_t {
  /// To connect, and then again to receive the answer: 500 ms.
  step,
  /// As a whole: 1 s.
  whole,
};

/// Runs all probes: starts them, ends them at their deadlines and returns their results. Used only
/// on one thread, except for functions that say otherwise.
class probe_loop {
public:
  /// Runs up to `sockets_max` attempts at the same time, but at least one.
  explicit probe_loop(std::size_t sockets_max);

  /// Runs the probes. Returns after `stop`, when no attempt is left.
  void run();

  /// Any thread. Cancels all attempts without results, and accepts no more.
  void stop();

  /// Starts probes, which may have to wait for others. Any thread, never blocks.
  void add(std::vector<probe_order> orders, const prober::listener& answers);

  // --- for attempts ---

  boost::asio::io_context& io() { return io_; }

  /// Starts a deadline. It replaces the attempt's previous deadline of this kind.
  void set_deadline(deadline& x, probe_wait wait);

  refused_logins& refused() { return refused_; }

  void on_finished(attempt& x, probe_answer result);

private:
  struct waiting {
    probe_order order;
    std::shared_ptr<probe_batch> batch;
  };

  void on_arrived();
  void on_stop();

  void do_pump();
  void pump();
  void begin(waiting x);
  void look_up(waiting x);
  void look_up_first();

  void arm_deadlines(moment at);
  void on_deadlines();

  void answer(const std::shared_ptr<probe_batch>& batch, probe_answer x);
  void do_flush();
  void flush();

  boost::asio::io_context io_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_;
  const std::size_t sockets_max_;
  bool is_stopping_ = false;

  std::mutex arrived_mutex_;
  std::vector<waiting> arrived_;

  std::deque<waiting> queue_;
  boost::intrusive::list<attempt, boost::intrusive::constant_time_size<false>> under_way_;
  std::size_t sockets_ = 0;
  bool will_pump_ = false;

  refused_logins refused_;

  deadline_list step_deadlines_;
  deadline_list whole_deadlines_;
  /// One at a time, so that instances can't use up the threads for lookups.
  std::deque<waiting> lookups_;
  boost::asio::steady_timer lookup_timer_{io_};
  boost::asio::steady_timer deadline_timer_{io_};
  std::optional<moment> armed_;

  /// Batches with results that their listeners have not received yet.
  std::vector<std::shared_ptr<probe_batch>> ready_;
  boost::asio::steady_timer flush_timer_{io_};
  moment flushed_{};
  bool will_flush_ = false;
};

} // namespace nacre
