#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include "net/connection_places.hpp"
#include "net/io_threads.hpp"
#include "net/stream_socket.hpp"

namespace nacre {

/// Gets the address of a refused caller on another machine. A port that has one serves only this
/// machine.
using remote_caller_report = std::function<void(const std::string& address)>;

/// Address and connection limits of a port.
struct listen_options {
  /// The address to listen on. Empty or `::`: all addresses of both families.
  std::string address;
  /// The port to listen on. 0: any free port.
  std::uint16_t port = 0;
  std::size_t connections_max = 0;
  std::size_t connections_per_address_max = 0;
  remote_caller_report on_remote = {};
};

/// The reasons why `accept` fails.
enum class accept_failure : std::uint8_t {
  /// No connection is pending.
  none_pending,
  /// The pending connection is lost. The next one may be fine.
  connection_lost,
  /// The process or the system has no descriptor left.
  no_descriptors,
  /// The port is paused.
  paused,
  /// The system is short of memory, or a firewall or the network refuses a connection. This
  /// concerns neither the open connections nor the state of the node.
  try_later,
};

/// Why `accept` failed. @param error its `errno`
accept_failure accept_failure_of(int error);

/// Handles the connections of a port. Called only on the first I/O thread, and never after
/// `tcp_listener::stop`.
class connection_handler {
public:
  virtual ~connection_handler() = default;

  /// Serves a new connection on the I/O thread `thread`.
  /// @param at_limit the limit is reached, so another connection must close
  virtual void take(std::size_t thread, stream_socket socket, connection_place place,
                    bool at_limit) = 0;

  /// Refuses a connection because `address`, its client, has reached its limit.
  virtual void refuse(stream_socket socket, const std::string& address) = 0;

  /// Refuses a connection from another machine. Without an override, it is closed.
  virtual void refuse_remote(std::size_t /*thread*/, stream_socket /*socket*/,
                             connection_place /*place*/) {}

  /// No descriptor is left. Idle connections should close.
  virtual void on_descriptors_exhausted(const std::string& why) = 0;

  /// A connection was accepted, so descriptors are available (again).
  virtual void on_descriptors_available() = 0;
};

/// A TCP port: accepts connections and spreads them over the I/O threads.
class tcp_listener : public std::enable_shared_from_this<tcp_listener> {
public:
  tcp_listener(io_threads& threads, listen_options options, connection_handler& handler);

  /// Binds the port and starts to accept connections.
  /// @throws std::runtime_error with the address and the cause if that fails
  void start();

  /// While the port is paused, the kernel refuses connections. Open ones stay. Any thread.
  /// @returns why the port can't be used again. Empty if it can
  std::string set_paused(bool is_paused);

  /// Takes the connections that wait, and then no more. Must not be called on an I/O thread.
  void stop();

  std::uint16_t port() const { return port_; }
  bool has_both_families() const { return entrances_.size() > 1; }
  std::size_t connections() const { return places_->taken(); }

private:
  struct entrance {
    explicit entrance(boost::asio::io_context& io) : acceptor(io), pause(io) {}

    boost::asio::ip::tcp::acceptor acceptor;
    boost::asio::steady_timer pause;
  };

  /// Listens on the configured address, or on IPv4 and IPv6, or on IPv4 alone if the machine has no
  /// IPv6. Uses one socket per family, because IPv4 through an IPv6 socket is slower.
  boost::system::error_code listen_as_configured();
  boost::system::error_code listen(const boost::asio::ip::tcp::endpoint& endpoint);
  std::string listen_failure(boost::system::error_code why) const;
  void wait(entrance& at);
  /// Accepts pending connections.
  void on_waiting(entrance& at);
  /// Takes one connection. @returns 0, or the `errno`
  int accept(entrance& at);
  void take(stream_socket socket, const boost::asio::ip::tcp::endpoint& from);
  /// Whether no more connections can be accepted, because too many above the limit are still open.
  bool is_full() const;
  void continue_after(entrance& at, std::chrono::milliseconds pause);

  io_threads& threads_;
  const listen_options options_;
  connection_handler& handler_;
  const std::shared_ptr<connection_places> places_;
  std::atomic<bool> stopped_{false};
  /// Keeps `stop` from closing a socket that `set_paused` is using.
  std::mutex lock_;
  std::vector<std::unique_ptr<entrance>> entrances_;
  std::size_t next_thread_ = 0;
  std::uint16_t port_ = 0;
};

} // namespace nacre
