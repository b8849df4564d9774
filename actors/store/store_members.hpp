#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "config/options.hpp"
#include "protocol/time.hpp"
#include "protocol/wire/store_message.hpp"
#include "raft/core.hpp"

namespace nacre {

/// What this node knows about the stores of the listed nodes, from their hellos. Decides when to
/// offer a new group, and how the leader changes its group. A store is identified by its member id,
/// as addresses can change.
///
/// One list of members never produces two groups that both have a leader. A new group has as many
/// voters as there are listed members, and a store that has voted leaves its group only if another
/// group has a leader. The safety of Raft depends on none of the times below, because a group
/// changes by one voter at a time.
class store_members {
public:
  /// How long a hello is valid.
  static constexpr milliseconds hello_term{3'000};
  /// After a node has announced that it stops, other hellos don't revoke this for a while: they may
  /// be older ones that arrive late. Short, because the node may be back soon.
  static constexpr milliseconds stop_term{300};
  /// A member that is at no listed address may be moving to another one for this long. After that,
  /// it is removed if it has no vote, or if a listed node needs its place. Otherwise, it keeps its
  /// vote for `cluster_options::unlisted_voters_after`.
  static constexpr milliseconds moving_patience{3'000};
  /// How long such a member may be moving if another store has taken over its address. Not zero,
  /// because hellos may arrive late.
  static constexpr milliseconds replaced_patience{1'000};

  /// The store at a listed address.
  struct known {
    raft::member_id id = raft::nobody;
    std::uint64_t group = 0;
    store_hello said;
    steady_time heard = never;
    /// Since when it has been in a group without leader and log entries.
    steady_time idle_since = never;
    /// When it last announced that it is about to stop.
    steady_time stop_heard = never;
    /// Its node was gone after this hello, so the process that has announced a stop has ended.
    bool was_gone = false;
    content_report contents = {};
  };

  /// @param terms must outlive this object
  store_members(std::string self, const cluster_options& terms)
    : self_(std::move(self)), terms_(terms) {}

  /// @param addresses `host:port`, sorted, including this node
  /// @param gone the addresses of nodes that have stopped
  /// @param removed the addresses that were removed from the member list
  void list(std::vector<std::string> addresses, std::set<std::string> gone,
            const std::set<std::string>& removed, steady_time now);
  const std::vector<std::string>& listed() const { return listed_; }
  /// The size of the cluster according to its operators.
  std::size_t expected_voters() const { return std::max(listed_.size(), terms_.replicas); }
  /// After this time without a leader, a group without any log entry counts as failed.
  milliseconds blank_group_patience() const {
    return terms_.outlasting_election(milliseconds(10'000));
  }
  /// Whether voters may give up their votes so that the others remain a majority.
  bool shrinks_on_stop() const;

  void hear(const std::string& address, std::uint64_t group, raft::member_id id,
            const store_hello& x, steady_time now, const content_report& contents = {});
  /// A message other than a hello arrived from there.
  void note_address(const std::string& address, raft::member_id id);

  /// The address of a store according to its hellos. Empty if there was none.
  std::string home_of(raft::member_id id) const;
  /// The address of a store according to its hellos. Without a hello, the address from which it
  /// sent another message, or at which it was until that was removed from the member list.
  std::string address_of(raft::member_id id) const;
  const std::map<std::string, known>& stores() const { return stores_; }

  // A store is reachable if a hello arrived recently.

  /// Whether a reachable store has data.
  bool any_keeps_something(steady_time now) const;
  /// Whether a reachable store knows a leader.
  bool any_has_leader(steady_time now) const;
  /// Whether this node and all reachable ones are more than half of the listed nodes.
  bool hears_majority(steady_time now) const;
  bool hears_all(steady_time now) const { return reachable(now) + 1 >= listed_.size(); }
  /// The addresses of the other listed nodes whose stores are not reachable.
  std::vector<std::string> silent(steady_time now) const;
  /// Whether a listed node is known to have stopped or crashed.
  bool is_any_gone() const { return !gone_.empty(); }
  /// Whether that store is reachable and is not about to stop.
  bool stays(raft::member_id id, steady_time now) const;
  /// The number of voters that stay, without `self`.
  std::size_t staying(const raft::membership& group, raft::member_id self, steady_time now) const;

  /// How much of the log the store at an address has applied.
  struct applied_state {
    std::uint64_t index = 0;
    std::string address;
  };
  /// The newest state among the reachable stores of this group that have its contents.
  /// @param only the store to look at, or `nobody` for all
  applied_state newest_state(std::uint64_t group, raft::member_id only, steady_time now) const;

  /// Call this regularly with the number of contents that this node lacks.
  void note_own_missing(std::uint64_t count) { own_missing_ = count; }
  /// Whether that store has all contents that this node can send, and the rest is in this log.
  bool has_loaded(const known& x, const raft::log& log) const;
  /// Whether a reachable store of this group certainly has a content that this node lacks.
  bool any_has_more(std::uint64_t group, steady_time now) const;
  /// The reachable stores of this group, those that lack the fewest contents first.
  std::vector<raft::member_id> content_sources(std::uint64_t group, steady_time now) const;
  /// Whether all listed nodes are reachable, and none has the complete history.
  bool all_lack_history(steady_time now) const;

  /// Returns the group that this node should offer, if it is the one to do so, and all listed
  /// members have said that they are empty. Those that can't join yet are represented by
  /// placeholder ids, so that a majority is always a majority of the list. Call this regularly
  /// while this node belongs to no group.
  /// @param seed the placeholder ids are derived from it
  std::optional<raft::membership> founding(raft::member_id own, steady_time now,
                                           std::uint64_t seed) const;

  /// The address of a store whose group this node should join, giving up its own group without
  /// data. A group with data wins, then the one with more members, then the lower number. Empty if
  /// this node should stay in its group.
  std::string group_to_join(std::uint64_t own_group, steady_time now) const;
  /// The address of a store with the data of another group, reachable or not. Empty if there is
  /// none, or if a reachable store has data of this group.
  std::string data_elsewhere(std::uint64_t group, steady_time now) const;
  /// The address of a reachable store with the data of another group. Empty if there is none.
  std::string rival(std::uint64_t own_group, steady_time now) const;
  /// Whether more than half of the listed nodes are in this node's group, by their last hellos.
  bool is_in_majority(std::uint64_t own_group) const;
  /// The address of a store with the data of another group, if more than half are in that one.
  std::string rival_with_majority(std::uint64_t own_group) const;

  /// Whether too many voters are at no listed address, so that no leader can be elected.
  bool lacks_majority(const raft::membership& group, raft::member_id self, steady_time now) const;

  /// Returns the next change of the leader's group, if any. Listed stores become learners, learners
  /// with a current log become voters, and stores that no longer exist are removed. Call this
  /// regularly, as each call returns one step.
  /// @param leaves whether the leader itself is about to stop
  std::optional<raft::membership> next_members(const raft::core& leader, std::uint64_t group,
                                               steady_time now, bool leaves = false);
  /// Returns the next change for a leader whose group joins another one. In the end, the leader is
  /// the only voter.
  std::optional<raft::membership> fewer_voters(const raft::core& leader) const;

private:
  bool is_fresh(const known& x, steady_time now) const { return now - x.heard < hello_term; }
  std::size_t reachable(steady_time now) const;
  /// The number of other nodes whose last hello named this group.
  std::size_t others_in(std::uint64_t group) const;
  bool will_stop(const known& x, steady_time now) const {
    return x.said.members.empty() || now - x.stop_heard < stop_term;
  }
  void note_replaced(raft::member_id id, raft::member_id by);
  /// Whether a store that isn't a voter has taken over the address of this one.
  bool is_replaced(raft::member_id id, const raft::membership& members) const;
  /// Whether any store has taken over its address, and there are more voters than listed nodes.
  bool is_surplus(raft::member_id id, const raft::membership& members) const;
  void note_homeless(const raft::core& leader, steady_time now);
  /// The learner that can get a vote next, or `nobody`.
  raft::member_id next_voter(const raft::core& leader, steady_time now) const;
  /// The number of listed addresses at which an unreachable voter may be.
  std::size_t unknown_addresses(const raft::membership& members, steady_time now) const;
  std::optional<raft::membership> without_leavers(const raft::core& leader, steady_time now,
                                                  bool leaves) const;
  std::optional<raft::membership> with_new_learner(const raft::core& leader, std::uint64_t group,
                                                   steady_time now) const;
  /// A member that is to be removed, or `nobody`.
  raft::member_id next_gone(const raft::core& leader, steady_time now) const;
  bool may_remove(raft::member_id id, const raft::membership& members) const;

  struct absent_store {
    raft::member_id id = raft::nobody;
    steady_time since = never;
  };

  const std::string self_;
  const cluster_options& terms_;
  std::vector<std::string> listed_;
  std::set<std::string> gone_;
  /// Other nodes, by address.
  std::map<std::string, known> stores_;
  /// The group of each member whose last hello reported data, by address.
  std::map<std::string, std::uint64_t> holders_;
  /// The store that last sent a message from an address.
  std::map<std::string, raft::member_id> senders_;
  /// Stores whose address was taken over, and by which store. The value is `nobody` if the node was
  /// never listed and has stopped.
  std::map<raft::member_id, raft::member_id> replaced_;
  /// Stores at addresses that were removed from the member list. They may be restarting.
  std::map<std::string, absent_store> absent_;
  /// Members of the group that are at no listed address, and since when.
  std::map<raft::member_id, steady_time> homeless_;
  std::uint64_t own_missing_ = 0;
};

} // namespace nacre
