#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "config/options.hpp"
#include "http/server/router.hpp"
#include "http/server/session.hpp"
#include "net/tcp_listener.hpp"
#include "net/tls/watched_tls.hpp"
#include "protocol/log_limiter.hpp"

namespace nacre {

/// The HTTP port. The main thread starts and stops it. Connections run on the node's I/O threads.
class http_server final : public connection_handler {
public:
  /// @param threads must run until `stop` has returned
  /// @throws std::runtime_error if a TLS file can't be used
  http_server(io_threads& threads, const http_options& options, router routes);
  ~http_server() override;

  /// Binds the port and starts to accept connections.
  /// @throws std::runtime_error with the address and the reason if that fails
  void start();

  /// Stops accepting, waits up to `grace` for current requests, and closes all connections.
  void stop(milliseconds grace);

  const http_options& options() const { return options_; }
  const router& routes() const { return routes_; }
  /// Logs a fault of a client, unless the same one was logged recently. Any I/O thread.
  void log_fault(const std::string& address, std::string_view fault);

  std::uint16_t port() const { return listener_->port(); }
  std::size_t connections() const { return listener_->connections(); }

private:
  /// The HTTP connections of one I/O thread. Other threads use only `thread` and `answers`.
  struct worker {
    explicit worker(io_thread& of);

    io_thread& thread;
    /// Responses are sent together, after all ready sockets were handled.
    const std::shared_ptr<inbox<pending_reply>> answers;
    boost::asio::steady_timer deadline_timer;
    /// Sessions to check for slow clients and to stop at the end.
    std::vector<std::weak_ptr<http_session>> sessions;
  };

  void take(std::size_t thread, stream_socket socket, connection_place place,
            bool at_limit) override;
  void refuse(stream_socket socket, const std::string& address) override;
  void refuse_remote(std::size_t thread, stream_socket socket, connection_place place) override;
  void on_descriptors_exhausted(const std::string& why) override;
  void on_descriptors_available() override;

  void add_session(std::size_t thread, stream_socket socket, connection_place place, bool at_limit,
                   bool is_refused);
  /// The socket of a new connection, which may use TLS if the port does.
  tls_socket with_tls(stream_socket socket) const;
  void watch_deadlines(worker& x);
  /// Closes all connections of a worker. Call this on its thread.
  /// @returns whether there were any
  static bool end_all(worker& x);

  io_threads& threads_;
  const http_options& options_;
  const router routes_;
  /// Checks its files on the first I/O thread.
  watched_tls tls_;
  log_limiter faults_;
  std::vector<std::unique_ptr<worker>> workers_;
  const std::shared_ptr<tcp_listener> listener_;
  std::atomic<bool> stopping_{false};
};

} // namespace nacre
