#include "actors/store/store_members.hpp"

#include <algorithm>
#include <tuple>

#include "actors/store/store_rules.hpp"

namespace nacre {

namespace {

/// A learner is promoted if it lacks at most this many entries. As a voter it must not delay
/// commits.
constexpr std::uint64_t promoted_within = 1'000;

/// Limits the memory if a node repeatedly restarts without its disk, each time with a new id.
constexpr std::size_t replaced_max = 1'000;

/// As a learner, the member still gets the log, and can be promoted again when it is back.
raft::membership with_demoted(raft::membership members, raft::member_id x) {
  std::erase(members.voters, x);
  members.learners.push_back(x);
  return members;
}

raft::membership with_promoted(raft::membership members, raft::member_id x) {
  std::erase(members.learners, x);
  members.voters.push_back(x);
  return members;
}

raft::membership without(raft::membership members, raft::member_id x) {
  std::erase(members.voters, x);
  std::erase(members.learners, x);
  return members;
}

} // namespace

void store_members::list(std::vector<std::string> addresses, std::set<std::string> gone,
                         const std::set<std::string>& removed, steady_time now) {
  listed_ = std::move(addresses);
  auto is_unlisted = [this](auto& x) { return !std::ranges::binary_search(listed_, x.first); };
  for (auto& x : stores_) {
    x.second.was_gone = x.second.was_gone || gone_.contains(x.first);
    if (!is_unlisted(x))
      continue;
    if (removed.contains(x.first))
      absent_[x.first] = {x.second.id, now};
    else if (gone_.contains(x.first))
      note_replaced(x.second.id, raft::nobody);
  }
  std::erase_if(absent_, [&](auto& x) {
    return !removed.contains(x.first) || now - x.second.since >= terms_.unlisted_voters_after;
  });
  gone_ = std::move(gone);
  std::erase_if(stores_, is_unlisted);
  std::erase_if(senders_, is_unlisted);
  std::erase_if(holders_, is_unlisted);
}

bool store_members::shrinks_on_stop() const {
  // Otherwise, two nodes could not restart without an outage.
  return expected_voters() < 3 || terms_.shrinks_on_stop
         || !holds(store_rule::keep_votes_of_stopped);
}

void store_members::hear(const std::string& address, std::uint64_t group, raft::member_id id,
                         const store_hello& x, steady_time now, const content_report& contents) {
  // The store may have moved to this address.
  std::erase_if(stores_, [&](auto& y) { return y.second.id == id && y.first != address; });
  auto& known = stores_[address];
  if (known.id != raft::nobody && known.id != id)
    note_replaced(known.id, id);
  replaced_.erase(id);
  bool is_idle = group != 0 && x.is_blank && x.leader == raft::nobody;
  bool was_idle = known.id == id && known.group == group && known.idle_since != never;
  auto stop_heard = x.members.empty() ? now : known.id == id ? known.stop_heard : never;
  known = {id, group, x, now, !is_idle ? never : was_idle ? known.idle_since : now, stop_heard};
  known.contents = contents;
  if (x.is_blank)
    holders_.erase(address);
  else
    holders_[address] = group;
  note_address(address, id);
}

void store_members::note_replaced(raft::member_id id, raft::member_id by) {
  if (replaced_.size() >= replaced_max)
    replaced_.clear(); // these members are removed anyway, only later
  replaced_[id] = by;
}

void store_members::note_address(const std::string& address, raft::member_id id) {
  senders_[address] = id;
}

std::string store_members::home_of(raft::member_id id) const {
  auto found = std::ranges::find_if(stores_, [&](auto& x) { return x.second.id == id; });
  return found == stores_.end() ? std::string() : found->first;
}

std::string store_members::address_of(raft::member_id id) const {
  if (auto home = home_of(id); !home.empty())
    return home;
  auto found = std::ranges::find_if(senders_, [&](auto& x) { return x.second == id; });
  if (found != senders_.end())
    return found->first;
  auto absent = std::ranges::find_if(absent_, [&](auto& x) { return x.second.id == id; });
  return absent == absent_.end() ? std::string() : absent->first;
}

bool store_members::any_keeps_something(steady_time now) const {
  return std::ranges::any_of(
    stores_, [&](auto& x) { return is_fresh(x.second, now) && !x.second.said.is_blank; });
}

bool store_members::any_has_leader(steady_time now) const {
  return std::ranges::any_of(stores_, [&](auto& x) {
    return is_fresh(x.second, now) && x.second.said.leader != raft::nobody;
  });
}

std::size_t store_members::reachable(steady_time now) const {
  return static_cast<std::size_t>(
    std::ranges::count_if(stores_, [&](auto& x) { return is_fresh(x.second, now); }));
}

bool store_members::hears_majority(steady_time now) const {
  return reachable(now) + 1 > listed_.size() / 2;
}

bool store_members::stays(raft::member_id id, steady_time now) const {
  return std::ranges::any_of(stores_, [&](auto& x) {
    return x.second.id == id && is_fresh(x.second, now) && !will_stop(x.second, now)
           && !gone_.contains(x.first);
  });
}

std::size_t store_members::staying(const raft::membership& group, raft::member_id self,
                                   steady_time now) const {
  auto count = std::ranges::count_if(group.voters,
                                     [&](raft::member_id x) { return x != self && stays(x, now); });
  return static_cast<std::size_t>(count);
}

store_members::applied_state store_members::newest_state(std::uint64_t group, raft::member_id only,
                                                         steady_time now) const {
  applied_state newest;
  for (auto& [address, x] : stores_)
    if (x.group == group && (only == raft::nobody || x.id == only) && !x.contents.is_loading
        && x.contents.state_at > newest.index && stays(x.id, now))
      newest = {x.contents.state_at, address};
  return newest;
}

// --- contents of configurations ---

bool store_members::has_loaded(const known& x, const raft::log& log) const {
  return !x.contents.is_loading && x.contents.missing <= own_missing_
         && x.contents.state_at >= log.base().index;
}

bool store_members::any_has_more(std::uint64_t group, steady_time now) const {
  return std::ranges::any_of(stores_, [&](auto& x) {
    auto& contents = x.second.contents;
    return is_fresh(x.second, now) && x.second.group == group && !x.second.said.is_blank
           && !contents.is_loading && contents.missing < own_missing_;
  });
}

std::vector<raft::member_id> store_members::content_sources(std::uint64_t group,
                                                            steady_time now) const {
  std::vector<std::tuple<bool, std::uint64_t, bool, raft::member_id>> ranked;
  for (auto& [address, x] : stores_)
    if (is_fresh(x, now) && x.group == group && !x.said.is_blank && !gone_.contains(address))
      ranked.emplace_back(x.contents.is_loading, x.contents.missing, x.contents.lacks_history,
                          x.id);
  std::ranges::sort(ranked);
  std::vector<raft::member_id> ids;
  ids.reserve(ranked.size());
  for (auto& x : ranked)
    ids.push_back(std::get<3>(x));
  return ids;
}

bool store_members::all_lack_history(steady_time now) const {
  auto lacking = std::ranges::count_if(
    stores_, [&](auto& x) { return is_fresh(x.second, now) && x.second.contents.lacks_history; });
  return static_cast<std::size_t>(lacking) + 1 >= listed_.size();
}

// --- founding a group ---

std::vector<std::string> store_members::silent(steady_time now) const {
  std::vector<std::string> all;
  for (auto& address : listed_)
    if (auto x = stores_.find(address);
        address != self_ && (x == stores_.end() || !is_fresh(x->second, now)))
      all.push_back(address);
  return all;
}

std::optional<raft::membership> store_members::founding(raft::member_id own, steady_time now,
                                                        std::uint64_t seed) const {
  if (!holders_.empty() || any_has_leader(now))
    return std::nullopt; // a group exists already
  if (!hears_all(now) && holds(store_rule::found_only_with_all))
    return std::nullopt; // a silent member may have data
  std::map<std::string, raft::member_id> founders{{self_, own}};
  for (auto& [address, x] : stores_) {
    // A store that has voted in a group can't join until there is a leader, so don't wait for it.
    bool is_stuck = x.idle_since != never && now - x.idle_since >= blank_group_patience();
    if (is_stuck)
      continue;
    if (x.group != 0)
      return std::nullopt; // that group may be about to elect a leader
    founders[address] = x.id;
  }
  if (founders.size() <= listed_.size() / 2 || founders.begin()->first != self_)
    return std::nullopt;
  raft::membership members;
  for (auto& address : listed_) {
    auto known = founders.find(address);
    members.voters.push_back(known != founders.end() ? known->second : ++seed);
  }
  return members;
}

// --- several groups ---

std::string store_members::group_to_join(std::uint64_t own_group, steady_time now) const {
  if (!holders_.empty())
    return data_elsewhere(own_group, now);
  auto size_of = [&](std::uint64_t group) {
    return std::ranges::count_if(
      stores_, [&](auto& x) { return is_fresh(x.second, now) && x.second.group == group; });
  };
  auto own_size = 1 + size_of(own_group);
  for (auto& [address, x] : stores_) {
    if (!is_fresh(x, now) || x.group == 0 || x.group == own_group || x.said.leader == raft::nobody)
      continue;
    auto size = size_of(x.group);
    if (size > own_size || (size == own_size && x.group < own_group))
      return address;
  }
  return {};
}

std::string store_members::data_elsewhere(std::uint64_t group, steady_time now) const {
  bool has_source = std::ranges::any_of(stores_, [&](auto& x) {
    return is_fresh(x.second, now) && x.second.group == group && !x.second.said.is_blank;
  });
  auto found = std::ranges::find_if(holders_, [&](auto& x) { return x.second != group; });
  return has_source || found == holders_.end() ? std::string() : found->first;
}

std::string store_members::rival(std::uint64_t own_group, steady_time now) const {
  auto found = std::ranges::find_if(stores_, [&](auto& x) {
    return is_fresh(x.second, now) && x.second.group != 0 && x.second.group != own_group
           && !x.second.said.is_blank;
  });
  return found == stores_.end() ? std::string() : found->first;
}

std::size_t store_members::others_in(std::uint64_t group) const {
  return static_cast<std::size_t>(
    std::ranges::count_if(stores_, [&](auto& x) { return x.second.group == group; }));
}

bool store_members::is_in_majority(std::uint64_t own_group) const {
  return others_in(own_group) + 1 > listed_.size() / 2;
}

std::string store_members::rival_with_majority(std::uint64_t own_group) const {
  for (auto& [address, group] : holders_)
    if (group != own_group && others_in(group) > listed_.size() / 2)
      return address;
  return {};
}

bool store_members::lacks_majority(const raft::membership& group, raft::member_id self,
                                   steady_time now) const {
  auto is_there = [&](raft::member_id x) { return x == self || !address_of(x).empty(); };
  auto there = std::ranges::count_if(group.voters, is_there);
  return unknown_addresses(group, now) == 0
         && static_cast<std::size_t>(there) <= group.voters.size() / 2;
}

std::optional<raft::membership> store_members::fewer_voters(const raft::core& leader) const {
  auto& members = leader.entries().members();
  for (auto id : members.voters)
    if (id != leader.self() && leader.knows_commit() && !leader.changes_members())
      return with_demoted(members, id);
  return std::nullopt;
}

// --- the leader's group ---

std::optional<raft::membership> store_members::next_members(const raft::core& leader,
                                                            std::uint64_t group, steady_time now,
                                                            bool leaves) {
  note_homeless(leader, now);
  if (!leader.knows_commit() || leader.changes_members() || leader.transfers_to() != raft::nobody)
    return std::nullopt;
  if (auto next = without_leavers(leader, now, leaves))
    return next;
  if (auto next = with_new_learner(leader, group, now))
    return next;
  auto& members = leader.entries().members();
  auto gone = next_gone(leader, now);
  if (gone != raft::nobody && may_remove(gone, members))
    return without(members, gone);
  auto next = next_voter(leader, now);
  if (next == raft::nobody)
    return std::nullopt;
  // The learner's list counts too, because this node may still know it under two names.
  auto places = std::min(listed_.size(), stores_.at(home_of(next)).said.members.size());
  // A lost voter is removed first, unless the others would be too few without its successor.
  if (members.voters.size() >= places && gone == raft::nobody)
    return std::nullopt;
  if (gone != raft::nobody)
    note_path(store_path::successor_promoted_first);
  return with_promoted(members, next);
}

/// A removal must not let writes succeed on fewer disks than a majority of the listed nodes.
bool store_members::may_remove(raft::member_id id, const raft::membership& members) const {
  auto voters = members.voters.size();
  bool keeps_majority = (voters - 1) / 2 >= std::min(voters, expected_voters()) / 2;
  return !members.has_voter(id) || keeps_majority || is_surplus(id, members) || shrinks_on_stop()
         || !holds(store_rule::keep_majority_of_list);
}

void store_members::note_homeless(const raft::core& leader, steady_time now) {
  auto& members = leader.entries().members();
  std::erase_if(homeless_, [&](auto& x) {
    return !home_of(x.first).empty()
           || (!members.has_voter(x.first) && !members.has_learner(x.first));
  });
  for (auto* ids : {&members.voters, &members.learners})
    for (auto x : *ids)
      if (x != leader.self() && home_of(x).empty())
        homeless_.emplace(x, now);
}

/// The remaining voters must be a majority without the stopping ones. Unreachable voters lose their
/// vote first, then those that are about to stop.
std::optional<raft::membership> store_members::without_leavers(const raft::core& leader,
                                                               steady_time now, bool leaves) const {
  if (!shrinks_on_stop())
    return std::nullopt;
  auto& members = leader.entries().members();
  auto stops = [&](raft::member_id id) {
    auto x = stores_.find(home_of(id));
    return x != stores_.end() && is_fresh(x->second, now) && will_stop(x->second, now)
           && !gone_.contains(x->first) && !x->second.was_gone;
  };
  auto self = leader.self();
  auto stay = staying(members, self, now) + (leaves ? 0 : 1);
  bool any_stops = leaves || std::ranges::any_of(members.voters, stops);
  if (!any_stops || stay == 0 || stay > members.voters.size() / 2)
    return std::nullopt;
  for (auto id : members.voters)
    if (id != self && !stays(id, now) && !stops(id))
      return with_demoted(members, id);
  for (auto id : members.voters)
    if (id != self && stops(id))
      return with_demoted(members, id);
  return with_demoted(members, self);
}

std::optional<raft::membership> store_members::with_new_learner(const raft::core& leader,
                                                                std::uint64_t group,
                                                                steady_time now) const {
  auto members = leader.entries().members();
  for (auto& [address, x] : stores_) {
    bool belongs_elsewhere = x.group != 0 && x.group != group;
    if (x.id == raft::nobody || !stays(x.id, now) || belongs_elsewhere || members.has_voter(x.id)
        || members.has_learner(x.id))
      continue;
    members.learners.push_back(x.id);
    return members;
  }
  return std::nullopt;
}

bool store_members::is_replaced(raft::member_id id, const raft::membership& members) const {
  auto x = replaced_.find(id);
  // If a voter has taken over the address, nodes are moving, and this one may reappear elsewhere.
  return x != replaced_.end() && !members.has_voter(x->second);
}

bool store_members::is_surplus(raft::member_id id, const raft::membership& members) const {
  return replaced_.contains(id) && members.voters.size() > listed_.size();
}

std::size_t store_members::unknown_addresses(const raft::membership& members,
                                             steady_time now) const {
  auto is_unknown = [&](const std::string& address) {
    auto x = stores_.find(address);
    return address != self_
           && (x == stores_.end()
               || (!is_fresh(x->second, now) && !members.has_voter(x->second.id)));
  };
  return static_cast<std::size_t>(std::ranges::count_if(listed_, is_unknown));
}

/// A member is gone for good if its node has lost its disk and has a new id, or if it is at no
/// listed address for long. But each listed address that has sent nothing yet may still belong to
/// one of them.
raft::member_id store_members::next_gone(const raft::core& leader, steady_time now) const {
  auto& members = leader.entries().members();
  auto is_homeless_for = [&](raft::member_id x, milliseconds patience) {
    auto since = homeless_.find(x);
    return since != homeless_.end() && now - since->second >= patience;
  };
  for (auto x : members.learners)
    if (is_homeless_for(x, is_replaced(x, members) ? replaced_patience : moving_patience))
      return x;
  std::vector<raft::member_id> homeless;
  for (auto x : members.voters) {
    if ((is_replaced(x, members) || is_surplus(x, members))
        && is_homeless_for(x, replaced_patience))
      return x;
    if (homeless_.contains(x))
      homeless.push_back(x);
  }
  if (homeless.size() <= unknown_addresses(members, now))
    return raft::nobody;
  // An unlisted member may be a pod that restarts, so it keeps its vote unless another node needs
  // it.
  bool needs_place =
    members.voters.size() >= listed_.size() && next_voter(leader, now) != raft::nobody;
  if (!needs_place && members.voters.size() <= terms_.replicas)
    return raft::nobody;
  auto patience =
    needs_place ? moving_patience : std::max(moving_patience, terms_.unlisted_voters_after);
  auto matched = [&](raft::member_id x) {
    auto known = leader.members().find(x);
    return known == leader.members().end() ? 0 : known->second.matched;
  };
  auto last =
    std::ranges::min_element(homeless, [&](auto a, auto b) { return matched(a) < matched(b); });
  return is_homeless_for(*last, patience) ? *last : raft::nobody;
}

raft::member_id store_members::next_voter(const raft::core& leader, steady_time now) const {
  for (auto id : leader.entries().members().learners) {
    auto x = leader.members().find(id);
    bool is_near = x != leader.members().end() && x->second.how == raft::progress::state::replicate
                   && x->second.matched + promoted_within >= leader.entries().last_index();
    if (is_near && stays(id, now)
        && (has_loaded(stores_.at(home_of(id)), leader.entries())
            || !holds(store_rule::vote_after_contents)))
      return id;
  }
  return raft::nobody;
}

} // namespace nacre
