#include "actors/distro/member_table.hpp"

#include <algorithm>
#include <utility>

#include "actors/cluster/distro_rules.hpp"
#include "protocol/model/member_list.hpp"

namespace nacre {

namespace {

/// A peer whose port refuses connections for this long is dead. After a shorter time, it may just
/// be restarting.
constexpr milliseconds refusal{500};

/// A starting node waits this long for links to the running members. DNS servers may cache a failed
/// lookup of a restarted member for about as long.
constexpr milliseconds link_patience{30'000};

/// The first report may be older than this node.
void note_alive(member& x, steady_time at) {
  x.silence_began = x.last_alive == never ? at : std::max(x.silence_began, at);
  x.last_alive = std::max(x.last_alive, at);
}

} // namespace

member_table::member_table(const cluster_options& terms, cluster_view_ptr last, steady_time now)
  : own(last->own()),
    terms_(terms),
    last_(std::move(last)),
    members_(last_->members()),
    removed_(last_->removed()),
    began_(now) {
  for (auto& x : members_) {
    if (x.silence_began == never)
      x.silence_began = now;
    if (x.listed_as.empty())
      continue;
    listed_.push_back(x.listed_as);
    if (x.listed_as != x.address)
      names_[x.listed_as] = x.address;
  }
}

member* member_table::find(const std::string& address) {
  auto i = std::ranges::find_if(members_, [&](const member& x) { return x.address == address; });
  return i == members_.end() ? nullptr : &*i;
}

bool member_table::list(std::vector<std::string> addresses, steady_time now) {
  if (!std::ranges::contains(addresses, last_->self()))
    return false;
  listed_ = std::move(addresses);
  apply_list(now);
  return true;
}

/// The name of the member at a listed address.
std::string member_table::name_of(const std::string& listed) const {
  if (auto other = names_.find(listed); other != names_.end())
    return other->second;
  auto known = std::ranges::find_if(
    members_, [&](const member& x) { return same_address(x.address, listed); });
  return known == members_.end() ? listed : known->address;
}

void member_table::apply_list(steady_time now) {
  std::vector<member> next;
  auto is_known = [&](const std::string& name) {
    return std::ranges::any_of(next, [&](auto& x) { return x.address == name; });
  };
  for (auto& address : listed_) {
    auto name = name_of(address);
    // Two entries may lead to the same node, which may be this one.
    if (is_known(name) || (name == last_->self() && address != name))
      continue;
    auto known = find(name);
    if (!known)
      known = find(address);
    auto& x = next.emplace_back(known ? *known : member{name});
    if (!known)
      x.silence_began = now;
    x.address = name;
    x.listed_as = address;
    std::erase_if(removed_, [&](auto& y) { return y.address == name || y.address == address; });
  }
  for (auto& x : members_) {
    bool stays_listed = std::ranges::contains(listed_, x.listed_as);
    if (is_known(x.address) || stays_listed)
      continue;
    if (x.listed_as.empty())
      next.push_back(std::move(x));
    else
      remove(std::move(x));
  }
  members_ = std::move(next);
}

/// Treats the member as if it had stopped, because its clients connect to other nodes now.
void member_table::remove(member x) {
  x.left = true;
  x.link_open = false;
  if (removed_.size() >= removed_max)
    removed_.erase(removed_.begin());
  removed_.push_back(std::move(x));
}

/// How the member list spells `name`; `name` itself if the list has no other spelling of it.
std::string member_table::listed_as(const std::string& name) const {
  auto known = std::ranges::find_if(listed_, [&](auto& x) { return same_address(x, name); });
  return known == listed_.end() ? name : *known;
}

void member_table::apply(const peer_introduced& msg, steady_time now) {
  auto listed = msg.listed != msg.name || find(msg.name) ? msg.listed : listed_as(msg.name);
  bool is_renamed = listed == msg.name ? names_.erase(listed) > 0
                                       : std::exchange(names_[listed], msg.name) != msg.name;
  if (is_renamed)
    apply_list(now);
  auto x = find(msg.name);
  if (!x && msg.name != last_->self()) {
    x = &members_.emplace_back(member{msg.name});
    x->silence_began = now;
  }
  if (x) {
    x->level = msg.level;
    x->was_reached = true;
    x->release = msg.release;
  }
}

void member_table::apply(const removals_reported& msg, steady_time now) {
  for (auto& address : msg.addresses) {
    auto x = find(address);
    if (x && x->listed_as.empty()) {
      remove(*x);
      std::erase_if(members_, [&](auto& y) { return y.address == address; });
    } else if (!x && address != last_->self()
               && std::ranges::none_of(removed_, [&](auto& y) { return y.address == address; })) {
      member unknown{address};
      unknown.silence_began = now;
      remove(std::move(unknown));
    }
  }
}

bool member_table::observe_incarnation(member& x, std::int64_t heard, steady_time at) const {
  if (heard <= x.incarnation)
    return heard == x.incarnation;
  // The restart must not give the connections of the last run more time than they had left.
  auto extra = x.dead ? milliseconds(0) : terms_.silent_clients_after - terms_.dead_clients_after;
  if (x.incarnation != 0) {
    x.ended_incarnations.emplace(x.incarnation,
                                 std::min(x.refused_since.value_or(at), x.silence_began + extra));
    x.restarted_at = at;
  }
  x.ended_incarnations.emplace(heard - 1, at); // includes runs in between that this node missed
  x.incarnation = heard;
  x.reported_dead_since.reset();
  x.left = false;
  x.loaded = false;
  x.drained = false;
  return true;
}

void member_table::apply(const peer_heard& msg) {
  auto x = find(msg.peer);
  if (!x || !observe_incarnation(*x, msg.incarnation, msg.at) || x->left)
    return;
  x->last_heard = std::max(x->last_heard, std::optional(msg.at));
  note_alive(*x, msg.at);
  x->refused_since.reset();
  x->reported_dead_since.reset();
  x->link_open = msg.link_open; // a `link_changed` may have been lost
  if (!msg.heartbeat)
    return;
  auto& said = *msg.heartbeat;
  x->loaded = said.loaded;
  x->records = said.records;
  x->last_heard_us = std::max(x->last_heard_us, said.heard_us);
  for (auto& report : said.others) {
    if (report.address == last_->self())
      continue;
    auto other = find(report.address);
    if (!other && joined_elsewhere(report, msg.at))
      other = &members_.emplace_back(member{report.address});
    if (!other
        || !observe_incarnation(*other, report.incarnation, report.last_alive.value_or(msg.at)))
      continue;
    if (report.last_alive)
      note_alive(*other, *report.last_alive);
    else if (!other->reported_dead_since
             || other->last_alive > *other->reported_dead_since + refusal)
      other->reported_dead_since = msg.at;
  }
}

/// Whether a node that is not listed here has joined through other nodes. This node then connects
/// to it, because the new node may be unable to open a link in the other direction.
bool member_table::joined_elsewhere(const other_heard& x, steady_time now) const {
  bool is_alive = x.last_alive && now - *x.last_alive < terms_.suspicious_after;
  bool was_removed =
    std::ranges::any_of(removed_, [&](auto& y) { return same_address(y.address, x.address); });
  // A listed member that this node has never heard may be the same one, spelled differently.
  bool all_heard = std::ranges::all_of(members_, [&](auto& y) {
    return y.address == last_->self() || y.listed_as.empty() || y.incarnation != 0;
  });
  return is_alive && !was_removed && all_heard;
}

void member_table::apply(const peer_left& msg) {
  auto x = find(msg.peer);
  if (x && x->incarnation == msg.incarnation)
    x->left = true;
}

void member_table::apply(const drain_reported& msg) {
  auto x = find(msg.peer);
  if (x && x->incarnation == msg.incarnation)
    x->drained = msg.drained;
}

/// A member's own report overrides what other nodes report about it.
void member_table::apply(const condition_reported& msg, steady_time now) {
  if (auto x = find(msg.peer)) {
    if (msg.wall_offset)
      x->wall_offset = msg.wall_offset;
    x->writes_failed_at = never;
  }
  for (auto& address : msg.failing_writers)
    if (auto x = find(address);
        x
        && (address == msg.peer || now - x->last_heard.value_or(never) >= terms_.suspicious_after))
      x->writes_failed_at = now;
}

void member_table::apply(const link_changed& msg, steady_time now) {
  auto x = find(msg.peer);
  if (!x)
    return;
  if (x->link_open && !msg.open)
    x->link_closed_at = now;
  x->link_open = msg.open;
  x->link_failure = msg.why;
  x->dial_end = msg.end;
  if (msg.open)
    return;
  if (msg.end != link_end::refused)
    x->refused_since.reset();
  else if (!x->refused_since)
    x->refused_since = now;
}

void member_table::apply(const outbid_incarnation& msg) {
  own.incarnation = std::max(own.incarnation, msg.known + 1);
}

void member_table::forgive_silence(milliseconds pause, steady_time now) {
  for (auto& x : members_) {
    x.silence_began = std::min(x.silence_began + pause, now);
    if (!holds(distro_rule::report_only_evidence))
      note_alive(x, now);
  }
}

void member_table::detect_state(member& x, steady_time now) const {
  auto silent = now - x.silence_began;
  // If another node has received messages from it since then, only the connection between it and
  // this node is broken.
  bool refused = x.silent_since(x.refused_since) && now - *x.refused_since >= refusal;
  // A member that still sends us messages is alive, even if another node can't reach it.
  bool reported_dead = x.reported_dead_since && x.last_alive <= *x.reported_dead_since + refusal
                       && (!x.last_heard || now - *x.last_heard >= terms_.suspicious_after);
  if (!std::exchange(x.dead, refused || reported_dead || x.left) && x.dead)
    x.died_at = now;
  if (x.dead || silent >= terms_.down_after)
    x.state = member_state::down;
  else if (silent >= terms_.suspicious_after || x.incarnation == 0)
    x.state = member_state::suspicious;
  else
    x.state = member_state::up;
  x.writes_fail = now - x.writes_failed_at < terms_.suspicious_after;
  auto term = x.dead ? terms_.dead_clients_after : terms_.silent_clients_after;
  x.lost = x.state == member_state::down && silent >= term;
  auto& ended = x.ended_incarnations;
  while (!ended.empty() && now - ended.begin()->second >= terms_.dead_clients_after) {
    x.lost_up_to = ended.begin()->first;
    ended.erase(ended.begin());
  }
}

/// Until it has loaded the data, a node may not know which members are running.
bool member_table::may_lack_links() const {
  return !own.loaded || std::ranges::any_of(members_, [&](auto& x) {
    return x.address != last_->self() && x.is_only_reached_by_others();
  });
}

/// When the first member returns, the others still count as lost until its heartbeat reports them.
void member_table::detect_minority(steady_time now) {
  std::size_t reached = 0;
  std::size_t missed = 0;
  bool has_lost = false;
  for (auto& x : members_) {
    reached += x.state == member_state::up ? 1 : 0;
    if (x.state != member_state::up && !x.dead && !x.listed_as.empty()) {
      ++missed;
      has_lost = has_lost || x.lost;
    }
  }
  if (has_lost && reached < missed)
    minority_seen_ = now;
  own.is_lasting_minority = now - minority_seen_ < terms_.suspicious_after;
}

cluster_view_ptr member_table::view(steady_time now) {
  for (auto& x : members_) {
    if (x.address != last_->self()) {
      detect_state(x, now);
      continue;
    }
    x.state = member_state::up;
    x.incarnation = own.incarnation;
    x.writes_fail = own.writes_fail;
    own.awaits_clients = now - began_ < terms_.dead_clients_after;
    if (!own.awaits_clients)
      x.lost_up_to = x.incarnation - 1;
  }
  for (auto& x : removed_)
    detect_state(x, now);
  detect_minority(now);
  // A bad certificate doesn't heal with time, and must stop a rolling restart.
  bool is_patient = has_invalid_certificate || now - began_ < link_patience;
  own.awaits_links = own.awaits_links && is_patient && may_lack_links();
  // Forget nodes that joined without being listed, once their connections are lost.
  std::erase_if(members_, [](auto& x) { return x.listed_as.empty() && x.lost; });
  if (members_ != last_->members() || removed_ != last_->removed() || own != last_->own())
    last_ = std::make_shared<const cluster_view>(*last_, own, members_, removed_, now);
  return last_;
}

} // namespace nacre
