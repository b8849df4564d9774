#pragma once

#include <chrono>
#include <mutex>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "net/tls/own_certificate.hpp"
#include "net/tls/tls_context.hpp"
#include "protocol/port_counters.hpp"

namespace nacre {

/// The TLS context of a port, or for connections that this node opens. When the files change, new
/// connections use them. If the new files can't be used, the previous context stays. The log warns
/// once a day if the certificate expires soon, or if other nodes would reject it.
class watched_tls {
public:
  using time = std::chrono::system_clock::time_point;
  using maker = tls_context (*)(const tls_settings&);

  /// @param make `server_tls` or `client_tls`
  /// @param state of a port's certificate, which is kept up to date
  /// @throws std::runtime_error if a file can't be used
  watched_tls(boost::asio::io_context& io, tls_settings settings, maker make,
              certificate_state* state = nullptr);

  /// The current context. Any thread.
  tls_context get() const {
    std::lock_guard guard(lock_);
    return context_;
  }

  /// Checks the files periodically until `stop`. Both must be called on the thread of `io`. Its
  /// queue must be drained before this object is destroyed.
  void start();
  void stop();

  /// Checks the files and the certificate now.
  void look(time now = std::chrono::system_clock::now());

private:
  void reload_changed_files();
  /// Judges the certificate of a port, and updates its state.
  certificate_verdict judge(time now);
  void log_verdict(const certificate_verdict& x, time now);

  const tls_settings settings_;
  const maker make_;
  certificate_state unshared_state_;
  certificate_state& state_;
  /// Times and sizes of the files that are in use, and of the last ones that couldn't be used.
  std::string files_seen_;
  std::string files_refused_;
  mutable std::mutex lock_;
  tls_context context_;
  /// That of a node that dials this port. Null for other ports, and if it accepts any certificate.
  tls_context dialer_;
  /// When the log may warn again.
  time next_warning_{};
  boost::asio::steady_timer timer_;
  bool stopped_ = false;
};

} // namespace nacre
