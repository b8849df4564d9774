#pragma once

#include <mutex>
#include <utility>

namespace nacre {

/// Holds a value that is replaced as a whole: the handle of an actor that may restart, or the
/// current version of immutable data. Thread-safe.
/// It has a lock because `std::atomic` takes neither actor handles nor strings, and its form for
/// `std::shared_ptr` spins while another thread reads or writes.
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
