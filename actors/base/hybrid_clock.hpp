#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <optional>

#include "actors/base/fetch_max.hpp"
#include "actors/runtime/clocks.hpp"

namespace nacre {

/// The common time as it is saved for a restart.
struct saved_time {
  wall_time time{};
  /// How far it was ahead of the wall clocks.
  milliseconds lead{0};
};

/// The common time of a cluster, from which `lastRefTime` and the versions of records are made.
///
/// It never goes back. It follows the wall clocks on which most nodes agree, and the time of other
/// nodes if that is later. While it is ahead of the wall clocks, it runs a little slower than the
/// steady clock, so no error adds up.
///
/// A version, or stamp, is the common time in µs with the node's number in the low bits, so two
/// nodes never create the same one. Thread-safe.
class hybrid_clock {
public:
  /// While it is ahead, the common time loses one part of this many.
  static constexpr std::int64_t slowdown = 100;

  /// Continues from an earlier run. Call it before other threads use the clock.
  void restore(const saved_time& x, steady_time at) {
    restored_ = x;
    raise(microseconds(x.time), at);
  }

  /// Nothing while the clock is not set.
  std::optional<saved_time> saved(steady_time at) const {
    return is_set() ? std::optional(saved_time{time_of(now(at)), lead(at)}) : std::nullopt;
  }

  /// Most wall clocks show `at_least` or more, and most show `at_most` or less.
  void agree(wall_time at_least, wall_time at_most, steady_time at) {
    store_if_new(at_least_us_, microseconds(at_least) - microseconds(at));
    store_if_new(at_most_us_, microseconds(at_most) - microseconds(at));
    if (!has_agreed_ && !has_agreed_.exchange(true) && restored_ && !has_observed_)
      raise(microseconds(restored_->time + unsaved_time(at_least)), at);
  }

  /// Takes the time of another node if it is later. All later stamps are higher than `stamp`.
  void observe(std::int64_t stamp, steady_time at) {
    if (stamp == unset)
      return;
    // Steady clocks don't tick at the same moment, so nodes would raise each other in turn.
    raise((stamp >> number_bits) - tick_us, at);
    fetch_max(last_us_, stamp >> number_bits);
    has_observed_ = true;
  }

  /// Before the first `agree` or `observe`, the time may be far too early.
  bool is_set() const { return has_agreed_ || has_observed_; }
  bool has_observed() const { return has_observed_; }

  /// Returns a new stamp. It is higher than all earlier ones of this node, and than `at_least`.
  std::int64_t next(steady_time at, std::int64_t at_least = 0) {
    auto last = last_us_.load();
    std::int64_t now = 0;
    do
      now = std::max({now_us(at), last + 1, (at_least >> number_bits) + 1});
    while (!last_us_.compare_exchange_weak(last, now));
    return now << number_bits | number_.load();
  }

  /// Returns a stamp that is higher than `at_least`. It loses against those that other nodes create
  /// right afterwards, although their clocks tick at other moments.
  std::int64_t yielding(steady_time at, std::int64_t at_least) {
    auto us = std::max(now_us(at) - 2 * tick_us, (at_least >> number_bits) + 1);
    fetch_max(last_us_, us);
    return us << number_bits | number_.load();
  }

  /// The common time as a stamp, without the node's number.
  std::int64_t now(steady_time at) const { return now_us(at) << number_bits; }

  /// The stamp to send to other nodes: `now`, or `unset` if the clock is not set.
  std::int64_t told(steady_time at) const { return is_set() ? now(at) : unset; }
  static constexpr std::int64_t unset = 0;

  /// The age of a stamp from another node. 0 if it is `unset`.
  milliseconds age_of(std::int64_t stamp, steady_time at) const {
    auto age = stamp == unset ? milliseconds(0) : time_of(now(at)) - time_of(stamp);
    return std::max(age, milliseconds(0));
  }

  /// How far the common time is ahead of most wall clocks.
  milliseconds lead(steady_time at) const {
    auto us = has_agreed_ ? now_us(at) - at_most_us_ - microseconds(at) : 0;
    return milliseconds(std::max<std::int64_t>(us, 0) / 1'000);
  }

  static wall_time time_of(std::int64_t stamp) {
    return wall_time(milliseconds((stamp >> number_bits) / 1'000));
  }

  /// Sets the node's number: its position in the list of members.
  void set_number(std::size_t number) { number_ = static_cast<std::int64_t>(number) & number_max; }

private:
  static constexpr std::int64_t tick_us = 1'000;
  static constexpr int number_bits = 10;
  static constexpr std::int64_t number_max = (1 << number_bits) - 1;
  static constexpr std::int64_t long_ago_us = INT64_MIN / 2;

  template <class Time>
  static std::int64_t microseconds(Time x) {
    return to_ms(x) * 1'000;
  }

  /// How much later than the restored time this node or others may have been when they stopped. It
  /// is limited, because a corrected clock looks like time that has passed.
  milliseconds unsaved_time(wall_time now) const {
    constexpr milliseconds after_last_save{2'000};
    constexpr milliseconds limit{3'600'000};
    auto passed = now - (restored_->time - restored_->lead);
    return passed < milliseconds(0) ? after_last_save : std::min(passed - passed / slowdown, limit);
  }

  static std::int64_t slow_us(steady_time at) { return to_ms(at) * (1'000 - 1'000 / slowdown); }

  static void store_if_new(std::atomic<std::int64_t>& x, std::int64_t value) {
    if (x != value)
      x = value;
  }

  void raise(std::int64_t us, steady_time at) const { fetch_max(base_us_, us - slow_us(at)); }

  std::int64_t now_us(steady_time at) const {
    raise(at_least_us_ + microseconds(at), at);
    return std::max<std::int64_t>(base_us_ + slow_us(at), 0);
  }

  /// The common time minus the slowed steady clock. Only rises.
  mutable std::atomic<std::int64_t> base_us_{long_ago_us};
  /// The wall clocks minus the steady clock.
  std::atomic<std::int64_t> at_least_us_{long_ago_us};
  std::atomic<std::int64_t> at_most_us_{0};
  std::atomic<std::int64_t> last_us_{0};
  std::atomic<std::int64_t> number_{0};
  std::atomic<bool> has_agreed_{false};
  std::atomic<bool> has_observed_{false};
  std::optional<saved_time> restored_;
};

} // namespace nacre
