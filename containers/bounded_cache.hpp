#pragma once

#include <cstddef>
#include <memory>
#include <mutex>
#include <random>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace nacre {

/// Like a `std::unordered_map` of immutable values that drops some when it is full. It chooses them
/// at random: a reader that goes through all keys in a cycle would never find one if the oldest
/// were dropped. Any thread.
template <class T>
class bounded_cache {
public:
  explicit bounded_cache(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  /// Null if there is none.
  std::shared_ptr<const T> find(const std::string& key) const {
    std::lock_guard guard(lock_);
    auto found = all_.find(key);
    return found == all_.end() ? nullptr : found->second.value;
  }

  /// Keeps the value even if it alone exceeds the limit.
  /// @param bytes the memory that it owns besides `sizeof(T)`
  void keep(const std::string& key, std::shared_ptr<const T> value, std::size_t bytes) {
    bytes += sizeof(T) + sizeof(row) + key.size();
    std::lock_guard guard(lock_);
    if (auto known = all_.find(key); known != all_.end())
      drop(known->second.place);
    while (!rows_.empty() && bytes_ + bytes > bytes_max_)
      drop(random_() % rows_.size());
    rows_.push_back(&*all_.emplace(key, entry{std::move(value), bytes, rows_.size()}).first);
    bytes_ += bytes;
  }

private:
  struct entry {
    std::shared_ptr<const T> value;
    std::size_t bytes;
    /// In `rows_`.
    std::size_t place;
  };
  using row = std::pair<const std::string, entry>;

  void drop(std::size_t place) {
    auto dropped = all_.find(rows_[place]->first);
    rows_[place] = rows_.back();
    rows_[place]->second.place = place;
    rows_.pop_back();
    bytes_ -= dropped->second.bytes;
    all_.erase(dropped);
  }

  const std::size_t bytes_max_;
  mutable std::mutex lock_;
  std::unordered_map<std::string, entry> all_;
  std::vector<row*> rows_;
  std::size_t bytes_ = 0;
  std::minstd_rand random_;
};

} // namespace nacre
