#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "actors/cluster/cluster_view.hpp"
#include "actors/messages/distro.hpp"
#include "config/options.hpp"

namespace nacre {

/// Keeps what a node knows about the members of its cluster (Nacos `ServerMemberManager`). Turns
/// events into a `cluster_view`. Has no mailbox, clock or lock.
///
/// The state of a member depends on heartbeats that any node received. Therefore, nodes agree on it
/// even if two of them can't reach each other.
///
/// The name of a member is its address as its own member list spells it. Therefore, all nodes use
/// the same name. Until the first link to the member has opened, this node uses the spelling on its
/// own list.
class member_table {
public:
  /// Continues from `last`, which may be the view of a `membership` actor that failed.
  /// @param terms how long members may be silent; must outlive the table
  member_table(const cluster_options& terms, cluster_view_ptr last, steady_time now);

  /// Applies a new member list. Members that are no longer on it count as removed.
  /// @returns false if this node is not on the list, which is then ignored
  bool list(std::vector<std::string> addresses, steady_time now);

  /// A peer proved that it belongs to the cluster. It joins even if it is not listed, because this
  /// node's list may be outdated.
  void apply(const peer_introduced& x, steady_time now);
  /// Members that a peer removed from its list may not join here, unless this node lists them.
  void apply(const removals_reported& x, steady_time now);

  void apply(const peer_heard& x);
  void apply(const peer_left& x);
  void apply(const drain_reported& x);
  void apply(const condition_reported& x, steady_time now);
  void apply(const link_changed& x, steady_time now);
  void apply(const outbid_incarnation& x);

  /// This process was paused and could not receive heartbeats, so the pause is not counted as
  /// silence.
  void forgive_silence(milliseconds pause, steady_time now);

  /// The status of this node.
  own_state own;
  /// Whether other nodes would reject this node's certificate.
  bool has_invalid_certificate = false;

  /// The cluster at this time. Returns the same object as last time if nothing has changed.
  cluster_view_ptr view(steady_time now);

private:
  static constexpr std::size_t removed_max = 1'000;

  member* find(const std::string& address);
  /// Updates the members from `listed_` and `names_`.
  void apply_list(steady_time now);
  std::string name_of(const std::string& listed) const;
  void remove(member x);
  std::string listed_as(const std::string& name) const;
  /// A node received a message from this incarnation of the member. All earlier ones have ended.
  /// @returns false if the member already has a later incarnation
  bool observe_incarnation(member& x, std::int64_t heard, steady_time at) const;
  void detect_state(member& x, steady_time now) const;
  bool joined_elsewhere(const other_heard& x, steady_time now) const;
  bool may_lack_links() const;
  void detect_minority(steady_time now);

  const cluster_options& terms_;
  cluster_view_ptr last_;
  std::vector<member> members_;
  /// Oldest first.
  std::vector<member> removed_;
  /// The member list as configured.
  std::vector<std::string> listed_;
  /// Names of members whose own lists spell their address differently. The key is the spelling on
  /// this node's list.
  std::map<std::string, std::string> names_;
  /// When this node started. Instances of its earlier incarnations are kept for a while from then.
  const steady_time began_;
  steady_time minority_seen_ = never;
};

} // namespace nacre
