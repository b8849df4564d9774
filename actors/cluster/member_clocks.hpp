#pragma once

#include <optional>
#include <vector>

#include "actors/base/node_clock.hpp"
#include "actors/cluster/cluster_view.hpp"

/// Compares the wall clocks of the members. Any thread.
namespace nacre {

/// The wall clock of a peer, from a report whose `age` was measured with the common time.
wall_time clock_of_peer(wall_time reported, milliseconds age, wall_time own);

/// Makes the common time follow what most of these wall clocks show. Of two, it follows the earlier
/// one, because it can never go back.
void follow_most(hybrid_clock& common, std::vector<wall_time> clocks, steady_time now);

/// The same for the clocks of all members. A node doesn't trust its own clock alone, unless it has
/// to serve before any peer has sent its time.
void follow_members(const node_clock& clock, const cluster_view& view, bool must_serve);

/// Returns nothing for fewer than three members, because they can't tell which clock is wrong.
/// @param voters of the Raft group, which may be fewer than the members. 0 if that is unknown
std::optional<clock_opinion> opinion_of_members(wall_time own, const cluster_view& view,
                                                std::size_t voters, steady_time now);

/// How far this node's clock is ahead of the others, if it differs from most running members.
std::optional<milliseconds> own_clock_error(const node_clock& clock, const cluster_view& view);

} // namespace nacre
