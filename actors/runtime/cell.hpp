#pragma once

#include <mutex>
#include <utility>

namespace nacre {

/// Holds a value that is replaced as a whole: the handle of an actor that may restart, or the
/// current version of immutable data. Thread-safe.
/// This class has a lock because `std::atomic<std::shared_ptr>` of GCC 12 has a data race.
template <class Handle>
class cell {
public:
  cell() = default;
  explicit cell(Handle first) : handle_(std::move(first)) {}

  Handle get() const {
    std::lock_guard guard(lock_);
    return handle_;
  }

  void set(Handle handle) {
    std::lock_guard guard(lock_);
    std::swap(handle_, handle);
  }

private:
  mutable std::mutex lock_;
  Handle handle_;
};

} // namespace nacre
