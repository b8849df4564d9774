#pragma once

#include <deque>
#include <memory>
#include <string>
#include <vector>

#include <boost/asio/steady_timer.hpp>

#include "net/http2/http2_limits.hpp"
#include "net/inbox.hpp"

namespace nacre {

class http2_connection;
using http2_connection_ptr = std::shared_ptr<http2_connection>;

/// Receives work from other threads.
class posted {
public:
  virtual ~posted() = default;

  /// Called on the thread of the connection after an object was posted to its inbox.
  virtual void on_posted() = 0;
};

/// Passes responses and pushes of actors to the I/O thread. After each batch, every connection
/// writes all of its data at once.
using http2_inbox = inbox<std::shared_ptr<posted>>;

/// The connections of a port that belong to one I/O thread, with their timer. Also used for
/// connections that this node opens. Only `inbox` may be used on other threads.
class http2_worker {
public:
  /// @param thread must outlive this object, like `common`
  http2_worker(io_thread& thread, http2_common& common);

  static steady_time now();

  /// A timer checks the connections as long as there are any.
  void add(const http2_connection_ptr& x);

  /// Lets a connection write its data at the end of this round.
  void mark(http2_connection_ptr x);

  /// Lets a new connection start its TLS handshake when it is its turn. A handshake costs as much
  /// as dozens of requests, so there is one per round, and other connections don't wait for a
  /// crowd.
  void queue_handshake(const http2_connection_ptr& x);

  /// Lets a connection that decompresses handle its data when it is its turn. These connections
  /// together get at most half of the thread's time.
  void queue_long_turn(const http2_connection_ptr& x);

  /// Closes all connections. @returns whether there were any
  bool end_all();

  /// Asks all clients to make no more calls on their connections.
  void go_away();

  /// Closes the connection that has been idle for longest, unless its client is registered.
  void make_room();

  std::size_t connections() const { return connections_.size(); }

  boost::asio::io_context& io;
  socket_events& sockets;
  http2_common& common;
  const std::shared_ptr<http2_inbox> inbox;

  /// Buffers for the duration of one handler: received data after decryption, and data to send
  /// before and after encryption.
  struct buffers {
    std::string plain;
    std::string out;
    std::string cipher;

    /// Releases buffers that a large message has enlarged.
    void shrink();
  };
  buffers space;

private:
  void deliver(http2_inbox::batch& all);
  void flush_marked();
  void post_handshake();
  void begin_next_handshake();
  void give_long_turn();
  void watch();
  void on_tick();

  /// The interval of the timer. Timeouts are noticed at most this late.
  milliseconds tick_;
  boost::asio::steady_timer timer_;
  std::vector<std::weak_ptr<http2_connection>> connections_;
  std::vector<http2_connection_ptr> marked_;
  /// The newest last. A connection closes when its client leaves or its handshake times out, and
  /// the timer then removes its entry.
  std::vector<std::weak_ptr<http2_connection>> handshakes_;
  bool handshake_posted_ = false;
  std::deque<std::weak_ptr<http2_connection>> long_turns_;
  boost::asio::steady_timer next_long_turn_{io};
  bool awaits_long_turn_ = false;
  bool flush_posted_ = false;
  bool stopped_ = false;
};

} // namespace nacre
