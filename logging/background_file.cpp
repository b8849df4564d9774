#include "logging/background_file.hpp"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include <spdlog/async.h>

#include "config/thread_name.hpp"
#include "logging/logs.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// How long `wait_until_written` waits for the disk.
constexpr auto write_patience = 1s;

/// How often lost lines are reported.
constexpr auto report_interval = 60s;

/// Whether both times are close. The clock may have been set back in between.
bool is_within(std::chrono::seconds span, spdlog::log_clock::time_point a,
               spdlog::log_clock::time_point b) {
  return std::chrono::abs(b - a) < span;
}

/// Signals for the node must not arrive on this thread.
void block_signals() {
  sigset_t all;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, nullptr);
}

/// Keeps a thread whose disk doesn't respond, because its destructor would wait for the disk.
void keep_until_exit(std::shared_ptr<spdlog::details::thread_pool> thread) {
  static std::mutex lock;
  static auto& kept = *new std::vector<std::shared_ptr<spdlog::details::thread_pool>>;
  std::lock_guard guard(lock);
  kept.push_back(std::move(thread));
}

} // namespace

const disk_policy disk_policy::for_logs = {
  4'096, 1s,
  [](std::string_view reason) {
    logs::node.error("log-file-failed {}; retrying every second", reason);
  },
  [](std::string_view path) { logs::node.info("log-file-recovered {}", path); }};

/// The end of the queue. Used on the thread of the file, except for `failed` and `wait_for`.
class background_file::writer final : public spdlog::sinks::base_sink<spdlog::details::null_mutex> {
public:
  writer(std::unique_ptr<log_destination> file, const disk_policy& policy,
         spdlog::details::thread_pool& queue)
    : file_(std::move(file)), policy_(policy), queue_(queue) {}

  std::size_t failed() const { return failed_; }

  /// Waits until this many lines were written or lost. @returns false if that takes too long
  bool wait_for(std::size_t lines) {
    std::unique_lock guard(lock_);
    return changed_.wait_for(guard, write_patience,
                             [&] { return flushed_ + queue_.overrun_counter() >= lines; });
  }

private:
  void sink_it_(const spdlog::details::log_msg& line) override {
    bool is_last = queue_.queue_size() == 0;
    if (fails_ && is_within(policy_.retry_delay, failed_at_, line.time))
      ++failed_;
    else
      write(line, is_last);
    report_lost(line.time);
    ++handled_;
    if (!is_last)
      return;
    std::lock_guard guard(lock_);
    flushed_ = handled_;
    changed_.notify_all();
  }

  void write(const spdlog::details::log_msg& line, bool flush) {
    try {
      file_->write(line, flush);
      if (std::exchange(fails_, false))
        policy_.log_recovery(file_->path().native());
    } catch (const spdlog::spdlog_ex& failure) {
      ++failed_;
      failed_at_ = line.time;
      if (!std::exchange(fails_, true))
        policy_.log_failure(failure.what());
    }
  }

  /// Lines that could not be written are reported as `log-file-failed`.
  void report_lost(spdlog::log_clock::time_point now) {
    auto lost = queue_.overrun_counter();
    if (lost == reported_ || is_within(report_interval, reported_at_, now))
      return;
    reported_at_ = now;
    reported_ = lost;
    logs::node.warn("log-lines-lost {}: it was too slow for {} lines since the start",
                    file_->path().string(), lost);
  }

  void flush_() override {}

  const std::unique_ptr<log_destination> file_;
  const disk_policy policy_;
  spdlog::details::thread_pool& queue_;
  std::atomic<std::size_t> failed_{0};
  bool fails_ = false;
  spdlog::log_clock::time_point failed_at_{};
  std::size_t reported_ = 0;
  spdlog::log_clock::time_point reported_at_{};
  std::size_t handled_ = 0;
  std::mutex lock_;
  std::condition_variable changed_;
  /// The value of `handled_` when no further line was waiting. Needs the lock.
  std::size_t flushed_ = 0;
};

background_file::background_file(std::unique_ptr<log_destination> file, const disk_policy& policy)
  : thread_(std::make_shared<spdlog::details::thread_pool>(policy.waiting_max, 1,
                                                           [] {
                                                             block_signals();
                                                             name_thread("nacre-log");
                                                           })),
    writer_(std::make_shared<writer>(std::move(file), policy, *thread_)),
    logger_(std::make_shared<spdlog::async_logger>("file", writer_, thread_)) {}

background_file::~background_file() {
  if (!wait_until_written())
    keep_until_exit(std::move(thread_));
}

void background_file::log(const spdlog::details::log_msg& line) {
  ++added_; // before the line can be written, so that `wait_until_written` never misses one
  thread_->post_log(std::shared_ptr(logger_), line, spdlog::async_overflow_policy::overrun_oldest);
}

bool background_file::wait_until_written() const { return writer_->wait_for(added_); }

std::size_t background_file::lost() const { return thread_->overrun_counter() + writer_->failed(); }

} // namespace nacre
