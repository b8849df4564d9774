#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>

#include "protocol/time.hpp"

namespace nacre {

/// Identifies a list of one service on this node.
struct alignas(8) list_id {
  /// The low bits of the service's revision.
  std::uint32_t revision = 0;
  /// Equal for lists with the same instances. 0 stands for no list.
  std::uint32_t digest : 31 = 0;
  /// In a receipt: a push of this list was acknowledged. Otherwise, it was only in a response.
  std::uint32_t is_acknowledged : 1 = 0;

  list_id acknowledged() const { return {revision, digest, 1}; }
};

/// The list that a subscriber has confirmed for each of its selections of clusters. Thread-safe.
/// Times are stored in seconds, because a node may have millions of subscriptions.
class list_receipts {
public:
  explicit list_receipts(std::size_t selections);

  /// The subscriber has this list. Ignored if it has been sent a later one.
  void confirm(std::size_t selection, list_id x, steady_time now);

  /// This list is on its way. If it differs, the confirmed one no longer counts.
  void note_sent(std::size_t selection, list_id x);

  /// A change at this time has made a push due.
  void note_due(steady_time changed_at);

  void copy(std::size_t selection, const list_receipts& from, std::size_t its_selection);

  list_id confirmed(std::size_t selection) const {
    return selection == 0 ? first_ : others_[selection - 1];
  }
  std::optional<steady_time> confirmed_at() const { return time_of(confirmed_at_); }
  /// The time of the first change since then.
  std::optional<steady_time> due_since() const { return time_of(due_since_); }

private:
  /// 0 stands for no time.
  static std::uint32_t seconds_of(steady_time x);
  static std::optional<steady_time> time_of(std::uint32_t seconds);
  std::atomic<list_id>& at(std::size_t selection) {
    return selection == 0 ? first_ : others_[selection - 1];
  }

  std::atomic<list_id> first_{list_id{}};
  const std::unique_ptr<std::atomic<list_id>[]> others_;
  std::atomic<std::uint32_t> confirmed_at_{0};
  std::atomic<std::uint32_t> due_since_{0};
};

} // namespace nacre
