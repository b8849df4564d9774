#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "net/connect.hpp"
#include "net/connection_places.hpp"
#include "net/http2/http2_session.hpp"
#include "net/http2_worker.hpp"
#include "net/stream_socket.hpp"
#include "net/tls/tls_context.hpp"
#include "net/tls/tls_stream.hpp"
#include "net/tls/verify_client.hpp"

namespace nacre {

/// Uses a connection, as a server or as a client. Called only on the connection's thread. Released
/// when the connection closes.
class connection_user : public call_handler {
public:
  /// TCP has connected. Only for connections that this node opens.
  virtual void on_connected() {}

  /// This node accepts no more calls on the connection.
  virtual void on_go_away() {}

  /// Data of the peer waits until the connection has its turn, so the peer is not silent.
  virtual void on_data_waits() {}

  /// The connection has closed, and all its calls are over. No other function is called afterwards.
  /// @param failure `other` unless the connection could not be opened
  virtual void on_closed(connect_failure failure, const call_status& why) = 0;
};

/// One TCP connection for gRPC: moves bytes between the socket, TLS and the HTTP/2 session, and
/// checks timeouts. Used only on one I/O thread.
class http2_connection final : public std::enable_shared_from_this<http2_connection>,
                               public session_owner,
                               public socket_user {
public:
  /// How a client may start the connection.
  struct greeting {
    /// Null if TLS is disabled.
    tls_context tls;
    /// Whether clients without TLS are accepted.
    bool plain = true;
  };

  /// Takes over an accepted connection. Call `begin` next.
  http2_connection(http2_worker& worker, stream_socket socket, connection_place place,
                   greeting welcome);

  /// Prepares a connection that this node opens. Call `connect` next.
  explicit http2_connection(http2_worker& worker);

  ~http2_connection() override;

  /// Starts to read. `user` handles the calls.
  void begin(std::shared_ptr<connection_user> user);

  /// Connects to `host:port`, with TLS unless `tls` is null.
  void connect(const std::string& host, std::uint16_t port, const tls_context& tls,
               milliseconds timeout, std::shared_ptr<connection_user> user);

  /// The HTTP/2 session, which exists after `begin` or `connect`.
  http2_session& session() { return *session_; }

  http2_worker& worker() const { return worker_; }

  /// The client's address. Only for accepted connections.
  const std::string& address() const { return place_->address(); }
  std::uint16_t port() const { return port_; }
  std::string remote_ip() const { return socket_.remote_ip(); }

  bool uses_tls() const { return tls_ != nullptr; }

  /// The client's certificate if it is valid only for servers. Otherwise null.
  std::shared_ptr<X509> server_certificate() const {
    return tls_ ? nacre::server_certificate(tls_->ssl()) : nullptr;
  }

  /// Closes the connection immediately.
  void close(const call_status& why);

  /// Accepts no more calls, and closes the connection after the last one.
  void go_away();

  /// Writes the data that waits to be sent.
  void flush();

  /// Called by the worker after `queue_handshake` and `queue_long_turn`.
  void take_turn();

  void on_tick(steady_time now);

  /// Whether the connection may be closed to make room: an accepted one that is not registered.
  bool is_dispensable() const;
  steady_time idle_since() const;

private:
  std::size_t on_ready(readiness what, std::span<char> space) override;
  void on_read(std::string_view bytes) override;
  void on_output() override;
  void start_session(std::shared_ptr<connection_user> user);
  void on_connected(connect_result x, const std::string& host, const tls_context& tls);
  /// Registers the socket. @returns false if that failed, and the connection was closed
  bool watch_socket();
  void await_handshake();
  /// @returns the number of bytes read
  std::size_t read(std::span<char> space);
  // These three return false if nothing more should be read.
  bool take(std::string_view bytes);
  bool take_first(std::string_view bytes);
  bool take_plain(std::string_view bytes);
  /// Continues with unprocessed and unread data after yielding to other connections.
  void resume_later();
  void resume();
  /// Logs the session's fault, sends its last data, and closes the connection.
  void take_no_more();
  /// Called after data was handled. Responses are sent at the end of the round.
  void end_turn();
  /// Closes the connection because of a fault, and counts it.
  void close_for(std::atomic<std::uint64_t>& counter, const char* fault);
  /// Logs a fault of the peer, unless the same one was logged recently.
  void log_fault(std::string_view fault);
  /// Sends `bytes`, and keeps what the socket doesn't accept yet.
  void write(std::string_view bytes);
  void write_backlog();
  /// Stops sending, but reads for a while. Closing a socket with unread data would reset the
  /// connection, and the peer could lose our last data.
  void end_softly();
  // These three check timeouts, and return false if they closed the connection.
  bool watch_handshake(steady_time now);
  bool watch_silence(steady_time now);
  bool watch_stall(steady_time now);

  enum class phase : std::uint8_t { connecting, greeting, open, ending, closed };

  http2_worker& worker_;
  stream_socket socket_;
  std::optional<connection_place> place_;
  greeting welcome_;
  std::shared_ptr<connection_user> user_;
  std::unique_ptr<tls_stream> tls_;
  std::unique_ptr<http2_session> session_;
  /// Data that was read but not processed yet, because this connection has yielded to others.
  std::string rest_;
  /// Data that the socket has not accepted yet.
  std::string backlog_;
  const steady_time began_;
  steady_time last_read_;
  /// Since when the peer has not read the data that waits for it.
  steady_time stalled_since_;
  std::optional<steady_time> pinged_;
  /// When the peer must have started to speak HTTP/2, including TCP and TLS.
  steady_time handshake_deadline_;
  /// When the connection is closed at the latest in the phase `ending`.
  steady_time end_deadline_;
  std::uint64_t written_ = 0;
  std::uint64_t written_before_ = 0;
  std::uint16_t port_ = 0;
  phase phase_;
  /// The session has received data.
  bool has_received_ = false;
  bool marked_ = false;
  /// The connection has yielded to others, and `resume` will continue.
  bool resumes_later_ = false;
  /// The peer has ended TLS, but `rest_` has its last data.
  bool ends_after_rest_ = false;
  /// `take_turn` is running.
  bool has_turn_ = false;
};

} // namespace nacre
