#pragma once

#include <algorithm>
#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/connection_table.hpp"
#include "protocol/nacos/naming_response.hpp"
#include "protocol/nacos/watch_messages.hpp"

namespace nacre {

/// The queue of fuzzy watch messages to one client. They report changes, so their order matters:
/// each is repeated until the client acknowledges it, and only then the next one is sent (Nacos
/// `FuzzyWatchPushDelayTask`). Has no link, timer or clock.
class watch_notices {
public:
  /// If the queue gets longer, the connection is closed, and the client has to start again.
  static constexpr std::size_t queued_max = 10'000;
  static constexpr std::size_t queued_bytes_max = 8 * 1024 * 1024;

  watch_notices(milliseconds ack_timeout, milliseconds retry_delay)
    : ack_timeout_(ack_timeout), retry_delay_(retry_delay) {}

  void add(watch_message x, steady_time now) {
    bytes_ += x.fields.size();
    queue_.push_back(std::move(x));
    if (queue_.size() == 1)
      due_ = now;
  }

  /// Removes the messages for a cancelled watch. Its client would refuse them, and so block the
  /// queue.
  void forget(const watch_id& watch, steady_time now) {
    if (!queue_.empty() && queue_.front().watch == watch) {
      waiting_id_ = 0;
      due_ = now;
    }
    queue_.remove_if([&](const watch_message& x) {
      if (x.watch != watch)
        return false;
      bytes_ -= x.fields.size();
      return true;
    });
  }

  bool is_full() const { return queue_.size() >= queued_max || bytes_ >= queued_bytes_max; }

  /// Whether there is room for `count` more messages, whose keys have `bytes` in total, and for
  /// later changes. Besides its keys, a message takes a few hundred bytes.
  bool has_room_for(std::size_t count, std::size_t bytes) const {
    return queue_.size() + count <= queued_max
           && bytes_ + bytes + count * 256 <= queued_bytes_max / 2;
  }

  std::size_t size() const { return queue_.size(); }

  /// The message to send now, as request `id`. Nothing if the queue is empty or the client has to
  /// acknowledge another one first.
  std::optional<server_request> take(std::uint64_t id, steady_time now) {
    if (queue_.empty() || now < due_)
      return std::nullopt;
    waiting_id_ = id;
    due_ = now + ack_timeout_ + retry_delay_;
    auto& first = queue_.front();
    auto module = first.watch.kind == watch_kind::configs ? "config" : "naming";
    return server_request{first.type, request_body(id, module, first.fields)};
  }

  /// @returns whether request `id` was a message of this queue
  bool answered(std::uint64_t id, bool ok, steady_time now) {
    if (id == 0 || id != waiting_id_)
      return false;
    waiting_id_ = 0;
    if (ok) {
      bytes_ -= queue_.front().fields.size();
      queue_.pop_front();
    }
    due_ = ok ? now : now + retry_delay_;
    return true;
  }

  std::optional<steady_time> next_due() const {
    return queue_.empty() ? std::nullopt : std::optional(due_);
  }

private:
  milliseconds ack_timeout_;
  milliseconds retry_delay_;
  /// A list, because an empty one needs no further memory: most clients watch nothing.
  std::list<watch_message> queue_;
  /// Total size of the `fields` in the queue.
  std::size_t bytes_ = 0;
  std::uint64_t waiting_id_ = 0;
  steady_time due_{};
};

} // namespace nacre
