#include "http/metrics/disk_space.hpp"

#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <string>
#include <system_error>
#include <thread>
#include <utility>

#include "config/thread_name.hpp"

namespace nacre {

namespace fs = std::filesystem;

namespace {

using clock = std::chrono::steady_clock;

/// How long to wait for a first or newer result.
constexpr std::chrono::milliseconds patience{100};

/// How long a result is good enough. Regular callers never wait: they get the previous one.
constexpr std::chrono::seconds valid{60};

space_reader::result read_space(const fs::path& folder) {
  std::error_code failed;
  auto space = fs::space(folder, failed);
  return failed ? std::nullopt : std::optional(space);
}

} // namespace

struct space_reader::state {
  explicit state(std::function<result()> f) : read(std::move(f)) {}

  const std::function<result()> read;
  std::mutex lock;
  std::condition_variable changed;
  bool is_reading = false;
  clock::time_point began{};
  result last;
  clock::time_point read_at{};
};

void space_reader::start(const std::shared_ptr<state>& x) {
  std::thread([x] {
    name_thread("nacre-disk-use");
    auto found = x->read();
    std::lock_guard guard(x->lock);
    x->last = found;
    x->read_at = clock::now();
    x->is_reading = false;
    x->changed.notify_all();
  }).detach();
}

space_reader::space_reader(std::function<result()> read)
  : state_(std::make_shared<state>(std::move(read))) {}

space_reader::result space_reader::operator()() const {
  auto& x = *state_;
  auto now = clock::now();
  std::unique_lock guard(x.lock);
  auto known = [&] { return now - x.read_at < valid ? x.last : std::nullopt; };
  if (!x.is_reading) {
    try {
      start(state_);
    } catch (const std::system_error&) { // too many threads
      return known();
    }
    x.is_reading = true;
    x.began = now;
  }
  // If the file system has not responded for longer than this, nobody waits for it any more.
  if (!known())
    x.changed.wait_until(guard, x.began + patience, [&] { return !x.is_reading; });
  return known();
}

space_reader::result disk_space(const fs::path& folder) {
  static std::mutex lock;
  static std::map<std::string, space_reader> readers; // one, except in tests
  std::unique_lock guard(lock);
  auto known = readers.try_emplace(folder.string(), [folder] { return read_space(folder); }).first;
  auto reader = known->second;
  guard.unlock();
  return reader();
}

} // namespace nacre
