#include "actors/cluster/delivery_check.hpp"

#include <algorithm>
#include <utility>

namespace nacre {

namespace {

/// A marker can get lost too.
constexpr milliseconds marker_patience{250};

/// The peer acknowledges a marker before its other actors have answered the requests ahead of it.
/// So a second marker follows after this time.
constexpr milliseconds answering_time{100};

} // namespace

std::optional<std::uint64_t> delivery_check::next_marker(steady_time now) {
  std::lock_guard guard(lock_);
  if (now - sent_ < (arrived_ < sent_ ? marker_patience : interval))
    return std::nullopt;
  sent_ = now;
  return marker_bit | static_cast<std::uint64_t>(to_ms(now - never));
}

void delivery_check::note_answer(std::uint64_t marker, steady_time now) {
  std::lock_guard guard(lock_);
  if (auto sent_ms = marker & ~marker_bit;
      sent_ms <= static_cast<std::uint64_t>(to_ms(sent_ - never)))
    arrived_ = std::max(arrived_, never + milliseconds(sent_ms));
  if (arrived_ < awaited_since_ + answering_time)
    return;
  answered_ = std::exchange(awaited_, arrived_);
  awaited_since_ = now;
}

steady_time delivery_check::arrived() const {
  std::lock_guard guard(lock_);
  return arrived_;
}

steady_time delivery_check::answered() const {
  std::lock_guard guard(lock_);
  return answered_;
}

} // namespace nacre
