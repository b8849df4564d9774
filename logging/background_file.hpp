#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <memory>
#include <string_view>

#include <spdlog/sinks/sink.h>

#include "logging/rotating_file.hpp"

namespace spdlog {
class async_logger;
namespace details {
class thread_pool;
}
} // namespace spdlog

namespace nacre {

/// How a file handles a disk that is full or too slow.
struct disk_policy {
  /// Lines that may wait for the disk. Further ones replace the oldest.
  std::size_t waiting_max;
  /// How long a failed file is left alone, because opening one takes long.
  std::chrono::seconds retry_delay;
  /// Logs that the file can't be written, and why.
  void (*log_failure)(std::string_view reason);
  /// Logs that the file can be written again.
  void (*log_recovery)(std::string_view path);

  static const disk_policy for_logs;
};

/// Writes lines into a file on a thread of its own, so that a slow or full disk never blocks the
/// node. Lines get lost instead, which the log reports. Any thread.
class background_file final : public spdlog::sinks::sink {
public:
  explicit background_file(std::unique_ptr<log_destination> file,
                           const disk_policy& policy = disk_policy::for_logs);
  /// Writes the lines that are waiting, but gives up if the disk doesn't respond.
  ~background_file() override;

  void log(const spdlog::details::log_msg& line) override;

  /// Waits until the file has all earlier lines. @returns false if the disk doesn't respond in time
  bool wait_until_written() const;

  /// Number of lines that found too many others waiting, or that could not be written.
  std::size_t lost() const;

  void flush() override { wait_until_written(); }

  // The file has its formatter.
  void set_pattern(const std::string&) override {}
  void set_formatter(std::unique_ptr<spdlog::formatter>) override {}

private:
  class writer;

  /// The thread, with a queue of limited length. Waiting lines keep `logger_` alive.
  std::shared_ptr<spdlog::details::thread_pool> thread_;
  const std::shared_ptr<writer> writer_;
  const std::shared_ptr<spdlog::async_logger> logger_;
  std::atomic<std::size_t> added_{0};
};

} // namespace nacre
