#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

#include "actors/messages/store.hpp"

namespace nacre {

/// Committed changes of configurations on their way to the disk. They are written in batches, since
/// readers get new contents from memory until then, and the log has them if the node fails.
class config_writes {
public:
  void add(configs::effect x);

  /// The changes that were added since the last call. Without any, `changes` is null.
  write_configs take();

  /// Whether the disk has all changes.
  bool is_idle() const { return waiting_.empty() && unconfirmed_.empty(); }

  /// Whether there is so much to write that it should not wait for the next tick.
  bool is_large() const { return waiting_bytes_ >= large_bytes; }

  /// @returns the changes of the batch. Null if it was confirmed before
  config_changes_ptr confirm(std::uint64_t batch);

  /// The number of the batch that `take` returned last.
  std::uint64_t last_batch() const { return last_batch_; }
  /// Whether this batch and all earlier ones are confirmed.
  bool is_written(std::uint64_t batch) const {
    return unconfirmed_.empty() || unconfirmed_.front().batch > batch;
  }

  /// Batches that the disk has not confirmed, oldest first.
  const std::deque<write_configs>& unconfirmed() const { return unconfirmed_; }

private:
  static constexpr std::size_t large_bytes = 1024 * 1024;

  std::vector<configs::effect> waiting_;
  std::size_t waiting_bytes_ = 0;
  std::deque<write_configs> unconfirmed_;
  std::uint64_t last_batch_ = 0;
};

} // namespace nacre
