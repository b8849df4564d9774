#include "actors/store/disk_progress.hpp"

#include <algorithm>
#include <utility>

namespace nacre {

namespace {

/// A restarted node can show committed changes before it finds a leader. So an idle group writes
/// its commit index too, but rarely.
constexpr milliseconds commit_interval{1'000};

/// A leader whose disk hangs must step down, as no other node could lead.
constexpr milliseconds round_patience{3'000};

} // namespace

steady_time disk_progress::commit_due() const { return round_started + commit_interval; }

bool disk_progress::hangs(steady_time now) const {
  return round && failure.empty() && now - round_started >= round_patience;
}

write_round disk_progress::start_round(raft::disk_round x, steady_time now) {
  round_started = now;
  round = std::make_shared<const raft::disk_round>(std::move(x));
  return {round};
}

std::shared_ptr<const raft::disk_round> disk_progress::finish_round(const round_written& x) {
  if (!round || round->number != x.number)
    return nullptr;
  ++rounds_;
  slowest_round_ = std::max(slowest_round_, x.took);
  return std::exchange(round, nullptr);
}

write_state_part disk_progress::start_snapshot() {
  snapshot_waits_for.reset();
  snapshot_part = 0;
  return {snapshot, snapshot_part};
}

bool disk_progress::is_current_part(const state_part_written& x) const {
  return snapshot && snapshot->last.index == x.index && snapshot_part == x.part;
}

void disk_progress::finish_snapshot() {
  snapshot = nullptr;
  ++snapshots_;
}

void disk_progress::write_details(json_writer& out) const {
  out.field("lastStateBytes", snapshot_bytes).field("storedStates", snapshots_);
  out.key("disk")
    .begin_object()
    .field("rounds", rounds_)
    .field("slowestRoundMs", to_ms(slowest_round_))
    .field("failing", failure)
    .end_object();
}

} // namespace nacre
