#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "net/tls/tls_context.hpp"

namespace nacre {

/// The TLS context of a port, or for connections that this node opens. When the files change, new
/// connections use them. If the new files can't be used, the previous context stays. The log warns
/// once a day if the certificate expires soon.
class watched_tls {
public:
  using time = std::chrono::system_clock::time_point;
  using maker = tls_context (*)(const tls_settings&);

  /// @param make `server_tls` or `client_tls`
  /// @param expires_s set to the time when the certificate expires, in seconds since 1970
  /// @throws std::runtime_error if a file can't be used
  watched_tls(boost::asio::io_context& io, tls_settings settings, maker make,
              std::atomic<std::int64_t>* expires_s = nullptr);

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
  void check_expiry(time now);

  const tls_settings settings_;
  const maker make_;
  std::atomic<std::int64_t>* const expires_s_;
  /// Times and sizes of the files that are in use, and of the last ones that couldn't be used.
  std::string files_seen_;
  std::string files_refused_;
  mutable std::mutex lock_;
  tls_context context_;
  /// When the next warning is due if the certificate expires soon.
  time next_warning_{};
  boost::asio::steady_timer timer_;
  bool stopped_ = false;
};

} // namespace nacre
