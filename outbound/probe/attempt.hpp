#pragma once

#include <memory>

#include <boost/asio/ip/tcp.hpp>

#include "outbound/probe/deadline_list.hpp"
#include "outbound/probe/outcome.hpp"

namespace nacre {

class probe_loop;

/// Results that have not been passed to their listener yet.
struct probe_batch {
  prober::listener answers;
  std::vector<probe_answer> ready;
};

/// One running probe. Pending socket operations and its loop keep it alive. Used only on the loop's
/// thread.
class attempt : public std::enable_shared_from_this<attempt>,
                public boost::intrusive::list_base_hook<
                  boost::intrusive::link_mode<boost::intrusive::auto_unlink>> {
public:
  using endpoint = boost::asio::ip::tcp::endpoint;

  attempt(probe_loop& loop, probe_order order, const endpoint& target,
          std::shared_ptr<probe_batch> batch);
  attempt(const attempt&) = delete;
  attempt& operator=(const attempt&) = delete;
  virtual ~attempt() = default;

  /// Starts the probe. It may finish before this returns.
  virtual void start() = 0;

  void on_deadline(const deadline& x) { finish(timed_out(x.span)); }

  /// Cancels the probe without a result.
  void abandon();

  const probe_order& order() const { return order_; }
  const endpoint& target() const { return target_; }
  const std::shared_ptr<probe_batch>& batch() const { return batch_; }
  moment started() const { return started_; }

protected:
  /// Closes the socket. Pending operations complete later, when `is_done` is true. May be called
  /// twice.
  virtual void close() = 0;

  /// Sets the result. Later calls have no effect.
  void finish(probe_answer x);

  bool is_done() const { return is_done_; }
  probe_loop& loop() { return loop_; }
  deadline& phase() { return phase_; }

private:
  probe_loop& loop_;
  probe_order order_;
  endpoint target_;
  std::shared_ptr<probe_batch> batch_;
  moment started_;
  deadline phase_{*this};
  bool is_done_ = false;
};

} // namespace nacre
