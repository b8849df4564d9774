#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/clocks.hpp"
#include "actors/tables/list_receipts.hpp"
#include "protocol/model/service_key.hpp"

namespace nacre {

/// Decides when to repeat the pushes to one gRPC client. There is one channel per service and
/// `clusters` text. Only the newest push of a channel counts. Has no link, timer or clock.
class push_channels {
public:
  struct channel_key {
    service_ref service;
    std::string clusters;

    friend bool operator<(const channel_key& a, const channel_key& b) {
      auto order = a.service->view() <=> b.service->view();
      return order != 0 ? order < 0 : a.clusters < b.clusters;
    }
  };

  /// The delay doubles with each try, up to this maximum.
  static constexpr milliseconds retry_delay_max{30'000};
  static constexpr unsigned tries_max = 8;

  push_channels(milliseconds ack_timeout, milliseconds retry_delay)
    : ack_timeout_(ack_timeout), retry_delay_(retry_delay) {}

  /// Whether a list with this time is newer than the last one of the channel.
  bool is_news(const channel_key& key, wall_time ref_time) const {
    auto i = channels_.find(key);
    return i == channels_.end() || ref_time > i->second.ref_time;
  }

  /// Records that a list was sent as request `id`. Acknowledgements of older pushes of this channel
  /// are now ignored.
  void sent(const channel_key& key, wall_time ref_time, std::uint64_t id, steady_time changed_at,
            steady_time now, list_id list = {}) {
    auto& x = channels_[key];
    waiting_.erase(x.request_id);
    if (ref_time > x.ref_time)
      x.tries = 0;
    ++x.tries;
    x.is_blocked = false;
    x.ref_time = ref_time;
    x.list = list;
    x.request_id = id;
    x.changed_at = changed_at;
    x.due = now + ack_timeout_;
    waiting_[id] = key;
  }

  /// Records that the link rejected a push. It is due when the link accepts messages again, or
  /// after the retry delay.
  void blocked(const channel_key& key, steady_time changed_at, steady_time now) {
    auto& x = channels_[key];
    waiting_.erase(std::exchange(x.request_id, 0));
    x.changed_at = changed_at;
    x.due = now + retry_delay_;
    x.tries = 0;
    x.is_blocked = true;
  }

  /// Whether request `id` is the newest push of a channel and has no answer yet.
  bool is_waiting(std::uint64_t id) const { return waiting_.contains(id); }

  struct acknowledged_push {
    const channel_key* key;
    list_id list;
    steady_time changed_at;
  };

  /// @returns nothing if `id` is unknown, or if the client refused the push, which is then repeated
  std::optional<acknowledged_push> answered(std::uint64_t id, bool ok, steady_time now) {
    auto i = waiting_.find(id);
    if (i == waiting_.end())
      return std::nullopt;
    auto& [key, x] = *channels_.find(i->second);
    waiting_.erase(i);
    x.request_id = 0;
    x.due = ok ? std::nullopt : std::optional(now + retry_delay(x.tries));
    return ok ? std::optional(acknowledged_push{&key, x.list, x.changed_at}) : std::nullopt;
  }

  struct due_push {
    channel_key key;
    steady_time changed_at{};
  };

  struct due_list {
    /// To be repeated, with the newest list.
    std::vector<due_push> again;
    /// Number of pushes that reached the maximum number of tries. The next change starts again.
    std::size_t given_up = 0;
    /// Number of pushes that were not acknowledged in time.
    std::size_t overdue = 0;
  };

  due_list take_due(steady_time now) {
    due_list result;
    for (auto& [key, x] : channels_) {
      if (!x.due || *x.due > now)
        continue;
      if (x.request_id != 0) { // not acknowledged in time: wait before the next try
        ++result.overdue;
        waiting_.erase(std::exchange(x.request_id, 0));
        x.due = now + retry_delay(x.tries);
      }
      if (x.tries >= tries_max) {
        x.due.reset();
        ++result.given_up;
      } else if (*x.due <= now) {
        x.due.reset();
        x.is_blocked = false;
        result.again.push_back({key, x.changed_at});
      }
    }
    return result;
  }

  /// The link accepts messages again, so blocked pushes are due now.
  void drained(steady_time now) {
    for (auto& [key, x] : channels_)
      if (x.is_blocked)
        x.due = now;
  }

  /// Removes a channel that has no subscription any more.
  void forget(const channel_key& key) {
    auto i = channels_.find(key);
    if (i == channels_.end())
      return;
    waiting_.erase(i->second.request_id);
    channels_.erase(i);
  }

  /// When to call `take_due` next. Nothing if no push is pending.
  std::optional<steady_time> next_due() const {
    std::optional<steady_time> first;
    for (auto& [key, x] : channels_)
      if (x.due && (!first || *x.due < *first))
        first = x.due;
    return first;
  }

  /// Number of pushes that are not acknowledged yet, or must be repeated.
  std::size_t pending() const {
    return static_cast<std::size_t>(
      std::ranges::count_if(channels_, [](auto& x) { return x.second.due.has_value(); }));
  }

private:
  struct channel {
    wall_time ref_time{};
    list_id list;
    steady_time changed_at{};
    /// When the push has to be repeated, or counts as not acknowledged. Nothing if neither.
    std::optional<steady_time> due;
    std::uint64_t request_id = 0;
    unsigned tries = 0;
    bool is_blocked = false;
  };

  milliseconds retry_delay(unsigned tries) const {
    auto doubled = retry_delay_ * (1 << std::min(tries == 0 ? 0u : tries - 1, 16u));
    return std::min(doubled, retry_delay_max);
  }

  milliseconds ack_timeout_;
  milliseconds retry_delay_;
  std::map<channel_key, channel> channels_;
  std::map<std::uint64_t, channel_key> waiting_;
};

} // namespace nacre
