#pragma once

#include <cstdint>

namespace nacre::sites {

/// The rules that the invariants of joined sites depend on. A test breaks them one at a time, and
/// checks that the simulation notices. A broken rule may skip a step, but never add one.
enum class rule : std::uint8_t {
  none,
  export_only_usable,
  /// A complete pass ends the lists that it has not named.
  drop_unnamed_lists,
  stop_at_min,
  /// Without a usable instance of a preferred source, take one of another source.
  fall_back,
  avoid_stale_sites,
  push_only_differences,
  /// An evacuation leaves callers the clusters that no other site has.
  keep_clusters,
  add_up_outages,
  /// A stale site stays so while lists from before its restart are kept.
  distrust_old_lists,
  /// A lagging node of the home must not bring back an old version.
  read_linearizably,
  refuse_writes_to_mirrors,
  copy_removals,
  /// A former home copies nothing while the new one lacks some of its changes.
  keep_own_changes,
};

/// Always true. Only the program with the tests replaces this function.
bool holds(rule x);

} // namespace nacre::sites
