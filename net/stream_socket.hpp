#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include <boost/system/error_code.hpp>

#include "net/socket_events.hpp"

namespace nacre {

/// The TCP socket of a connection. Its functions never wait, but fail with an error for which
/// `would_block` is true. After `watch`, used only on the connection's thread.
class stream_socket {
public:
  stream_socket() = default;
  /// @param fd an open socket, which this object owns from now on
  explicit stream_socket(int fd) : fd_(fd) {}
  stream_socket(stream_socket&& x) noexcept
    : fd_(std::exchange(x.fd_, -1)),
      events_(std::exchange(x.events_, nullptr)),
      entered_(x.entered_),
      readable_(x.readable_),
      ending_(x.ending_) {}
  stream_socket& operator=(stream_socket&& x) noexcept;
  ~stream_socket() { close(); }

  /// Switches to non-blocking mode and disables Nagle's algorithm. Accepted sockets need no call.
  void prepare();

  /// Notifies `user` when the socket becomes ready, and keeps it alive until the socket is closed.
  /// @returns false if the kernel refuses
  bool watch(socket_events& events, std::shared_ptr<socket_user> user);

  bool is_open() const { return fd_ >= 0; }

  /// Records what the socket is ready for. The user must call this first in `on_ready`.
  void note(readiness what) {
    readable_ = readable_ || what.readable;
    ending_ = ending_ || what.ending;
  }

  /// Whether there may be data to read, or the end of it. The user must read all of it, as it is
  /// not notified again before.
  bool may_read() const { return readable_; }

  /// Whether the peer has closed the connection, or sends no more data.
  bool is_ending() const { return ending_; }

  /// Whether the peer has sent data that was not read yet.
  bool has_unread_data() const { return peek().has_value(); }

  /// The next byte, if there is one. It stays unread.
  std::optional<char> peek() const;

  /// The peer's address. Empty if the socket is not connected.
  std::string remote_ip() const;
  /// The address at which the peer has reached this machine.
  std::string local_ip() const;

  /// Reads into `space`, which must not be empty. @returns the number of bytes, 0 at the end
  std::size_t read(std::span<char> space, boost::system::error_code& failed);

  /// Writes as much as the socket accepts now. @returns the number of bytes
  std::size_t write(std::string_view bytes, boost::system::error_code& failed);
  /// Writes up to six pieces one after another.
  std::size_t write(std::span<const std::string_view> pieces, boost::system::error_code& failed);

  /// Notifies the peer that no more data follows.
  void shutdown_send();

  /// Closes the socket, which may destroy its user.
  void close();

private:
  int fd_ = -1;
  socket_events* events_ = nullptr;
  socket_events::registration entered_;
  bool readable_ = false;
  bool ending_ = false;
};

/// Whether a call failed only because the socket has no data, or no space for more.
bool would_block(const boost::system::error_code& failed);

} // namespace nacre
