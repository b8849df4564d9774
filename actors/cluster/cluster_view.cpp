#include "actors/cluster/cluster_view.hpp"

#include <algorithm>

#include "actors/cluster/distro_rules.hpp"
#include "actors/cluster/peer_network.hpp"
#include "protocol/model/member_list.hpp"

namespace nacre {

std::string_view to_string(member_state x) {
  switch (x) {
    case member_state::up:
      return "UP";
    case member_state::suspicious:
      return "SUSPICIOUS";
    case member_state::down:
      break;
  }
  return "DOWN";
}

namespace {

std::vector<std::string> ring_of(const std::vector<member>& members) {
  std::vector<std::string> addresses;
  for (auto& x : members)
    if (x.state != member_state::down)
      addresses.push_back(x.address);
  return addresses;
}

std::vector<std::string> checkers_of(const std::vector<member>& members) {
  std::vector<std::string> addresses;
  for (auto& x : members) {
    if (x.state == member_state::down)
      continue;
    if (!x.writes_fail || !holds(distro_rule::move_health_checks))
      addresses.push_back(x.address);
  }
  return addresses.empty() ? ring_of(members) : addresses;
}

bool most_are_up(const std::vector<member>& members, bool counts_lost) {
  std::size_t living = 0;
  std::size_t heard = 0;
  for (auto& x : members) {
    if (x.dead || (x.lost && !counts_lost))
      continue;
    ++living;
    heard += x.state == member_state::up ? 1 : 0;
  }
  return heard * 2 > living;
}

const member* find_in(const std::vector<member>& members, std::string_view address) {
  auto i = std::ranges::find_if(members, [&](const member& x) { return x.address == address; });
  return i == members.end() ? nullptr : &*i;
}

/// Whether a member that all nodes or this one had lost contact with sends messages again.
bool is_back(const member& before, const member& now) {
  if (before.dead || before.incarnation == 0 || now.state != member_state::up)
    return false;
  return before.state != member_state::up
         || (before.last_heard && now.last_heard >= *before.last_heard + heartbeat_patience);
}

} // namespace

bool member::silent_since(std::optional<steady_time> then) const {
  constexpr milliseconds under_way{500};
  return then && (incarnation == 0 || last_alive <= *then + under_way);
}

bool member::hears_us(steady_time now) const {
  return link_open && last_heard_us && now - *last_heard_us < heartbeat_patience;
}

cluster_view::cluster_view(std::string self, own_state own, std::vector<member> members,
                           std::vector<member> removed)
  : self_(std::move(self)),
    own_(own),
    members_(std::move(members)),
    removed_(std::move(removed)),
    ring_(ring_of(members_)),
    checkers_(checkers_of(members_)),
    has_quorum_contact_(most_are_up(members_, false)),
    is_cut_off_(!most_are_up(members_, true)) {}

cluster_view::cluster_view(const cluster_view& before, own_state own, std::vector<member> members,
                           std::vector<member> removed, steady_time now)
  : cluster_view(before.self_, own, std::move(members), std::move(removed)) {
  bool same_ring = ring_.ring() == before.ring_.ring();
  ring_number_ = before.ring_number_ + (same_ring ? 0 : 1);
  bool reunited = std::ranges::any_of(members_, [&](const member& x) {
    auto was = before.find(x.address);
    return was && is_back(*was, x);
  });
  reunited_ = reunited ? now : before.reunited_;
  cut_ended_ = before.is_cut_off_ && before.serves() ? now : before.cut_ended_;
}

wire_level cluster_view::common_level(wire_level assumed) const {
  auto level = node_level;
  for (auto& x : members_)
    if (x.address != self_)
      level = std::min(level, x.was_reached ? x.level : assumed);
  return level;
}

const member* cluster_view::find(std::string_view address) const {
  return find_in(members_, address);
}

bool cluster_view::was_removed(std::string_view address) const {
  return std::ranges::any_of(removed_, [&](auto& x) { return same_address(x.address, address); });
}

const member* cluster_view::awaited() const {
  for (auto& x : members_)
    if (x.loaded && x.state != member_state::down)
      return &x;
  const member* refuses = nullptr;
  for (auto& x : members_) {
    if (x.address == self_)
      continue;
    if (x.state == member_state::up)
      return nullptr; // it accepts this node, but has no data either
    if (x.refuses_us() || x.link_open || (x.fails_tls() && !own_.loaded))
      refuses = &x;
  }
  return refuses;
}

const member* cluster_view::unreached() const {
  for (auto& x : members_)
    if (x.address != self_ && x.is_only_reached_by_others())
      return &x;
  return nullptr;
}

bool cluster_view::is_refused() const {
  auto removed_by = std::ranges::count_if(
    members_, [](auto& x) { return !x.link_open && x.dial_end == link_end::not_a_member; });
  if (static_cast<std::size_t>(removed_by) * 2 >= members_.size())
    return true;
  std::size_t refusing = 0;
  bool is_removed = false;
  for (auto& x : members_) {
    if (x.address == self_)
      continue;
    if (x.link_open || x.state == member_state::up)
      return false;
    refusing += x.refuses_us() ? 1 : 0;
    is_removed = is_removed || x.dial_end == link_end::not_a_member;
  }
  return is_removed || refusing * 2 > members_.size();
}

std::string cluster_view::problem() const {
  if (serves())
    return {};
  if (own_.loaded && own_.rejoining)
    return "it was paused or refused, and is loading the cluster's data again";
  for (auto& x : members_)
    if (x.refuses_us())
      return "refused by " + x.address + ": " + x.link_failure;
  for (auto& x : members_)
    if (x.fails_tls())
      return "it can't connect to " + x.address + ": " + x.link_failure
             + ". Check the certificates";
  if (auto x = awaited())
    return "it is waiting for data from " + x->address
           + (x->link_failure.empty() ? std::string() : ": " + x->link_failure);
  return "it is looking for members with data";
}

bool cluster_view::is_lost(const connection_owner& x) const {
  if (auto former = find_in(removed_, x.node))
    return former->lost || x.incarnation <= former->lost_up_to;
  auto known = find(x.node);
  if (!known) // a member that was removed before this node started, for example by scaling down
    return !own_.awaits_clients;
  if (x.incarnation < known->incarnation)
    return x.incarnation <= known->lost_up_to;
  return known->lost && x.incarnation == known->incarnation
         && (known->dead || !own_.is_lasting_minority);
}

bool cluster_view::some_owner_is_down() const {
  auto has_clients = [](const member& x) {
    return (x.state == member_state::down && !x.lost) || x.ended_recently();
  };
  return own_.is_lasting_minority || std::ranges::any_of(members_, has_clients)
         || std::ranges::any_of(removed_, has_clients);
}

bool cluster_view::is_down(const connection_owner& x) const {
  auto known = find(x.node);
  return !known || x.incarnation < known->incarnation
         || (x.incarnation == known->incarnation && known->state == member_state::down);
}

bool cluster_view::is_up(const connection_owner& x) const {
  auto known = find(x.node);
  return known && known->state == member_state::up && x.incarnation == known->incarnation;
}

} // namespace nacre
