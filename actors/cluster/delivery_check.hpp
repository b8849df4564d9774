#pragma once

#include <cstdint>
#include <mutex>
#include <optional>

#include "protocol/time.hpp"

namespace nacre {

/// Tells a slow link from a lost message. Frames keep their order, so the answer to a later one
/// shows that a request has arrived. That later frame is a *marker*: an empty `record_batch`, which
/// every member acknowledges at once. Any thread.
class delivery_check {
public:
  /// How often to ask again while the evidence is missing.
  static constexpr milliseconds interval{50};

  static bool is_marker(std::uint64_t batch_number) { return (batch_number & marker_bit) != 0; }

  /// The batch number of the next marker, if one is due.
  std::optional<std::uint64_t> next_marker(steady_time now);
  void note_answer(std::uint64_t marker, steady_time now);

  /// What was sent up to this time has arrived, or is lost.
  steady_time arrived() const;
  /// The same for the answers to what was sent up to this time.
  steady_time answered() const;

private:
  static constexpr std::uint64_t marker_bit = std::uint64_t{1} << 63;

  mutable std::mutex lock_;
  steady_time sent_ = never;
  steady_time arrived_ = never;
  steady_time answered_ = never;
  /// When the marker that `answered_` moves to next was sent, and when its answer came.
  steady_time awaited_ = never;
  steady_time awaited_since_ = never;
};

} // namespace nacre
