#include "actors/cluster/member_clocks.hpp"

#include <algorithm>
#include <utility>

#include "actors/cluster/distro_rules.hpp"

namespace nacre {

wall_time clock_of_peer(wall_time reported, milliseconds age, wall_time own) {
  // If rounding has put this node's common time ahead, reports seem older, and so the peers' clocks
  // seem ahead too. The common time would follow them, and the errors would add up.
  constexpr milliseconds rounding{2};
  auto lead = reported + age - own;
  return lead > milliseconds(0) && lead <= std::min(age, rounding) ? own : reported + age;
}

void follow_most(hybrid_clock& common, std::vector<wall_time> clocks, steady_time now) {
  std::ranges::sort(clocks);
  if (!holds(distro_rule::follow_most_clocks))
    clocks = {clocks.back()};
  common.agree(clocks[(clocks.size() - 1) / 2], clocks[clocks.size() / 2], now);
}

void follow_members(const node_clock& clock, const cluster_view& view, bool must_serve) {
  std::vector clocks{clock.wall()};
  auto now = clock.steady();
  // A member that is down still counts, so that both sides of a partition keep the same time. But
  // it can't help to move the time forward: its clock may have been corrected since.
  auto latest = hybrid_clock::time_of(clock.common.now(now)) + clock_tolerance;
  for (auto& x : view.members()) {
    if (!x.wall_offset)
      continue;
    wall_time time(now.time_since_epoch() + *x.wall_offset);
    if (x.state != member_state::down || time <= latest)
      clocks.push_back(time);
  }
  if (clocks.size() > 1 || (must_serve && !clock.common.has_observed()))
    follow_most(clock.common, std::move(clocks), now);
}

std::optional<clock_opinion> opinion_of_members(wall_time own, const cluster_view& view,
                                                std::size_t voters, steady_time now) {
  constexpr std::size_t members_min = 3;
  if (view.members().size() < members_min)
    return std::nullopt;
  std::vector clocks{own};
  for (auto& x : view.members())
    if (x.wall_offset) // also of a member that is down, so that a wrong clock stays outvoted
      clocks.emplace_back(now.time_since_epoch() + *x.wall_offset);
  std::ranges::sort(clocks);
  auto majority = view.members().size() / 2 + 1;
  for (std::size_t i = 0; i + majority <= clocks.size(); ++i)
    if (clocks[i + majority - 1] - clocks[i] <= clock_tolerance)
      return clock_opinion{clocks[i + majority / 2], clocks[i + majority / 2], true};
  auto awaited = voters == 0 ? majority : std::min(majority, voters / 2 + 1);
  return clock_opinion{clocks.front(), clocks.back(), false, clocks.size() < awaited};
}

std::optional<milliseconds> own_clock_error(const node_clock& clock, const cluster_view& view) {
  auto now = clock.steady();
  auto own = clock.wall().time_since_epoch() - now.time_since_epoch();
  std::size_t agreeing = 1;
  std::vector<milliseconds> errors;
  for (auto& x : view.members()) {
    if (!x.wall_offset || !x.is_connected())
      continue;
    if (auto error = own - *x.wall_offset; abs(error) > clock_tolerance)
      errors.push_back(error);
    else
      ++agreeing;
  }
  if (agreeing > errors.size())
    return std::nullopt;
  return std::ranges::min(errors, {}, [](auto x) { return abs(x); });
}

} // namespace nacre
