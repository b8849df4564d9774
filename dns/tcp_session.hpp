#pragma once

#include <memory>
#include <random>
#include <string>

#include <boost/asio/steady_timer.hpp>

#include "dns/zone.hpp"
#include "net/connection_places.hpp"
#include "net/io_threads.hpp"
#include "net/stream_socket.hpp"

namespace nacre {

/// One TCP connection with any number of queries (RFC 7766). It reads the next query only when the
/// last response is sent. Used only on its I/O thread.
class dns_tcp_session final : public socket_user,
                              public std::enable_shared_from_this<dns_tcp_session> {
public:
  dns_tcp_session(io_thread& thread, node_context_ptr context, stream_socket socket,
                  connection_place place);
  ~dns_tcp_session() override;

  void start();
  void close();

private:
  std::size_t on_ready(readiness what, std::span<char> space) override;
  void on_read(std::string_view) override {}

  void proceed();
  // These four return false if they have to wait, or have closed the connection.
  bool take_step();
  bool send();
  bool answer();
  bool receive();
  bool has_query() const;
  void restart_timeout();

  io_thread& thread_;
  const node_context_ptr context_;
  stream_socket socket_;
  const connection_place place_;
  dns_client client_;
  std::minstd_rand random_{std::random_device{}()};
  boost::asio::steady_timer timeout_;
  std::string received_;
  std::string unsent_;
  bool has_yielded_ = false;
};

} // namespace nacre
