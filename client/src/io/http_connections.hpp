#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <string>

#include "io/http_request.hpp"

namespace nacre::sdk {

/// Connections to one server that are used for many requests.
class http_connections {
public:
  using time = std::chrono::steady_clock::time_point;
  using done = std::function<void(const result<http_response>&)>;

  explicit http_connections(const io_context& io);
  ~http_connections();
  http_connections(const http_connections&) = delete;
  http_connections& operator=(const http_connections&) = delete;

  /// `done` is called once, but not inside this function.
  /// @param waits whether the response takes long. Only few other requests are under way at the
  /// same time, and the rest wait for them
  /// @returns a number for `cancel`, never 0
  std::uint64_t send(const http_request& x, time deadline, bool waits, done done);

  /// Ends a request without calling `done`.
  void cancel(std::uint64_t request);

  /// The own address, once there was a connection.
  const std::string& own_ip() const { return own_ip_; }

private:
  class connection;

  struct exchange {
    std::uint64_t id;
    http_request request;
    bool waits;
    http_connections::done done;
    poll_loop::timer deadline = {};
    /// Null while the request waits.
    connection* used = nullptr;
    /// A connection that had been idle ended before the response started.
    bool is_repeated = false;
  };
  using exchanges = std::list<exchange>;

  void send_waiting();
  void start(exchange& x);
  void on_response(connection& from, result<http_response> got);
  /// An idle connection was closed by the server.
  void drop(connection& x);
  void finish(std::uint64_t id, result<http_response> got);
  exchanges::iterator find(std::uint64_t id);

  const io_context io_;
  exchanges exchanges_;
  std::uint64_t last_id_ = 0;
  std::list<std::unique_ptr<connection>> connections_;
  std::string own_ip_;
};

} // namespace nacre::sdk
