#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "net/http2_connection.hpp"
#include "net/tcp_listener.hpp"
#include "net/tls/watched_tls.hpp"

namespace nacre {

/// A port for gRPC on the I/O threads, with or without TLS, or with both. The main thread starts
/// and stops it.
class grpc_port final : public connection_handler {
public:
  /// Creates the object that handles the calls of a new connection, or returns null to close it.
  /// Called on its thread.
  using user_maker =
    std::function<std::shared_ptr<connection_user>(const http2_connection_ptr& connection)>;

  /// @param threads must run until `stop` has returned
  /// @param counters must outlive the port
  /// @throws std::runtime_error if a TLS file can't be used
  grpc_port(io_threads& threads, listen_options where, const http2_limits& limits,
            port_counters& counters, tls_settings settings, user_maker make_user);
  ~grpc_port() override;

  /// Opens the port. @throws std::runtime_error if that fails
  void start();

  /// For pausing the port from code that may outlive it.
  std::weak_ptr<tcp_listener> listener() const { return listener_; }

  /// Accepts no more connections and calls.
  void go_away();

  /// Waits at most `grace` for running calls, and closes all connections.
  void stop(milliseconds grace);

  std::uint16_t port() const { return listener_->port(); }
  const http2_common& common() const { return common_; }

private:
  void take(std::size_t thread, stream_socket socket, connection_place place,
            bool at_limit) override;
  void refuse(stream_socket socket, const std::string&) override { socket.close(); }
  void on_descriptors_exhausted(const std::string& why) override;
  void on_descriptors_available() override {}

  void begin(http2_worker& worker, stream_socket socket, connection_place place);

  io_threads& threads_;
  http2_common common_;
  /// Whether clients without TLS are accepted.
  const bool plain_;
  const user_maker make_user_;
  /// The settings of TLS. Their files are checked on the first I/O thread.
  watched_tls tls_;
  std::vector<std::unique_ptr<http2_worker>> workers_;
  const std::shared_ptr<tcp_listener> listener_;
  std::atomic<bool> stopping_{false};
};

} // namespace nacre
