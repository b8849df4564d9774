// How stores work together: hellos, new groups, changes of a group, and messages of the Raft core.
#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/store/store.hpp"
#include "logging/logs.hpp"
#include "protocol/wire/unreadable_frame.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// Slightly less than three idle heartbeats of Raft, so that a hello leaves with one of them.
constexpr milliseconds hello_interval{800};
/// While there is no leader, and on a node that is about to stop.
constexpr milliseconds early_hello_interval{200};

/// Limits the memory that requests of other nodes take on the leader.
constexpr std::size_t requests_in_log_max = 100'000;

} // namespace

bool store_state::send(const std::string& address, decltype(store_message::what) what) {
  auto peer = context->cluster->peers.find(address);
  return peer
         && context->cluster->send(*peer,
                                   store_message{identity.group, identity.self, std::move(what)});
}

bool store_state::send(raft::member_id to, decltype(store_message::what) what) {
  auto address = members ? members->address_of(to) : std::string();
  return !address.empty() && send(address, std::move(what));
}

std::shared_ptr<cluster_peer> store_state::peer_of(raft::member_id x) const {
  return members ? context->cluster->peers.find(members->address_of(x)) : nullptr;
}

bool store_state::is_unanswered(raft::member_id by, steady_time asked, steady_time now) const {
  auto patience = missing_contents::answer_patience;
  auto peer = peer_of(by);
  return peer ? context->cluster->is_lost(*peer, asked, patience, now) : now - asked >= patience;
}

void store_state::send_messages() {
  for (auto& x : core->take_messages())
    if (!has_twin())
      send(x.to, store_raft{x.to, x.term, std::move(x.body)});
}

void store_state::on(store_heard& msg) {
  if (!members || identity.self == raft::nobody)
    return; // this node does not know its own identity yet
  bool is_hello = std::holds_alternative<store_hello_with_report>(msg.what.what);
  bool is_own = msg.what.from == identity.self;
  if (is_own && is_hello && msg.what.group == identity.group)
    meet_twin(msg.address);
  if (is_own || ((has_twin() || founding) && !is_hello))
    return;
  std::visit([&](auto& x) { on_peer(msg, x); }, msg.what.what);
}

/// Neither node takes part until the other has stopped.
void store_state::meet_twin(const std::string& address) {
  if (!has_twin())
    greet(address); // the other node may not know yet
  twin = address;
  twin_heard = context->clock.steady();
  if (complained_of.insert(address).second)
    logs::store.error("duplicate-node-identity: {}; {}", hindrance(), twin_remedy);
  if (core)
    core->step_down();
}

// --- finding each other ---

void store_state::list_members() {
  auto view = context->cluster->now();
  std::vector<std::string> addresses;
  std::set<std::string> gone;
  for (auto& x : view->members()) {
    addresses.push_back(x.address);
    if (x.left || x.dead)
      gone.insert(x.address);
  }
  std::ranges::sort(addresses);
  std::set<std::string> removed;
  for (auto& x : view->removed())
    removed.insert(x.address);
  members->list(std::move(addresses), std::move(gone), removed, context->clock.steady());
}

void store_state::greet(const std::string& address) {
  auto listed = leaving.is_announced ? std::vector<std::string>() : members->listed();
  store_hello hello{std::move(listed), has_no_data(), leader()};
  if (send(address, store_hello_with_report{std::move(hello), own_contents()}))
    greeted.insert(address);
  else
    greeted.erase(address);
}

/// After a restart, members that are down can't report their level. It falls during a rollback.
void store_state::store_level() {
  if (auto level = context->cluster->common_level(); core && level != stored_level)
    send_to_writer(write_level{stored_level = level});
}

/// Sends a hello regularly, when its content changes, and on each new link.
void store_state::say_hello() {
  if (identity.self == raft::nobody)
    return;
  auto now = context->clock.steady();
  std::tuple content(identity, has_no_data(), leader(), leaving.is_announced, configs.is_loading);
  bool is_early = leaving.is_announced || leader() == raft::nobody;
  auto interval = is_early ? early_hello_interval : hello_interval;
  bool to_all = now - hello_said >= interval || content != hello_content;
  if (to_all)
    hello_said = now;
  hello_content = content;
  for (auto& address : members->listed())
    if (address != context->cluster->self && (to_all || !greeted.contains(address)))
      greet(address);
}

void store_state::on_peer(const store_heard& from, const store_hello_with_report& greeting) {
  auto& [x, contents] = greeting;
  auto group = from.what.group;
  bool is_new = members->address_of(from.what.from) != from.address;
  members->hear(from.address, group, from.what.from, x, context->clock.steady(), contents);
  if (is_new)
    greet(from.address); // it may not know this node either
  bool has_resigned = from.what.from == leader() && x.leader != leader();
  if (has_resigned && advance_core(context->clock.steady()))
    core->lose_leader();
  work_later();
  if (!core || group == identity.group || group == 0)
    return;
  if (is_blank() && leader() == raft::nobody && x.leader != raft::nobody)
    leave_group("another group has a leader");
}

bool store_state::has_no_data() const {
  if (!core)
    return true;
  auto& log = core->entries();
  if (!state.is_empty() || state_at < log.base().index)
    return false;
  for (auto index = state_at + 1; index <= log.last_index(); ++index)
    if (log.at(index).kind == raft::entry_kind::command)
      return false;
  return true;
}

bool store_state::awaits_other_than(std::uint64_t group) const {
  return has_no_data() && !members->data_elsewhere(group, context->clock.steady()).empty();
}

void store_state::leave_group(std::string_view why) {
  logs::store.info("store-group-left {}: {}", identity.group, why);
  core.reset();
  disk.round = nullptr;
  disk.snapshot = nullptr;
  left_group = identity.group;
  identity = {random_id(), 0};
  without_leader_since = context->clock.steady();
  state = {};
  reset_configs();
  context->configs.contents.written_up_to(UINT64_MAX); // the next group counts from 1 again
  context->configs.last_change = 0;
  context->cluster->forget_level();
  state_at = sent = seen = 0;
  showing = random_id(); // log indexes of the old group mean nothing now
  caught_up = false;
  joined_at = 0;
  lag = {};
  complete(std::exchange(transfer, nullptr));
  found(0, {}); // otherwise, a restart would bring the group back
  join_anew();
}

void store_state::join_anew() {
  auto now = context->clock.steady();
  if (!members->any_keeps_something(now))
    return;
  facts.has_joined = false;
  leader_heard = now;
}

void store_state::found(std::uint64_t group, raft::membership group_members) {
  if (group_members.has_voter(identity.self)) // otherwise, it joins a group that exists
    context->warm_up.has_founded = true;
  founding = found_store{identity.self, group, std::move(group_members), left_group};
  core.reset();
  disk.round = nullptr;
  send_to_writer(*founding);
  without_leader_since = context->clock.steady(); // the group needs time to elect one
}

// --- a group that begins ---

void store_state::begin_a_group() {
  auto now = context->clock.steady();
  if (identity.self == raft::nobody || founding || !is_blank() || leader() != raft::nobody)
    return;
  if (core && never_voted() && now - without_leader_since >= members->blank_group_patience())
    return leave_group("it has not elected a leader in time");
  if (!core && context->store.only_joins)
    return;
  if (!core) {
    if (auto voters = members->founding(identity.self, now, random())) {
      auto group = random_id();
      logs::store.info("store-group-created {} with {} members", group, voters->voters.size());
      found(group, std::move(*voters));
    }
    return;
  }
  // The other founders may have missed the offer.
  if (now - offer_sent < early_hello_interval)
    return;
  offer_sent = now;
  for (auto& [address, x] : members->stores())
    if (x.said.is_blank && x.group != identity.group && core->entries().members().has_voter(x.id))
      send(address, store_offer{core->entries().members()});
}

/// If several groups are offered, the one with the lowest number wins.
void store_state::on_peer(const store_heard& from, const store_offer& x) {
  auto group = from.what.group;
  bool is_lower = group != 0 && (identity.group == 0 || group < identity.group);
  if (is_lower && is_blank() && never_voted() && x.members.has_voter(identity.self)
      && !awaits_other_than(group))
    found(group, x.members);
}

// --- a group that is there ---

bool store_state::is_of_group(const store_heard& from) {
  members->note_address(from.address, from.what.from);
  return core && from.what.group == identity.group;
}

void store_state::on_peer(const store_heard& from, store_raft& x) {
  if (x.to != identity.self || (!core && awaits_other_than(from.what.group)))
    return;
  if (!core && from.what.group != 0) { // an invitation; the leader repeats the message later
    join_anew();
    return found(from.what.group, {});
  }
  if (!is_of_group(from))
    return;
  // A part of a snapshot names the leader too, but not its commit index.
  bool has_commit = std::holds_alternative<raft::append_request>(x.body);
  advance_core(context->clock.steady());
  core->step({from.what.from, x.to, x.term, std::move(x.body)});
  if (has_commit && x.term == core->term())
    note_group_commit();
  work_later();
}

void store_state::on_peer(const store_heard& from, store_request& x) {
  if (!is_of_group(from) || !core->leads() || writes.in_log.size() >= requests_in_log_max)
    return;
  for (auto& request : x.requests)
    try {
      propose_once(std::move(request));
    } catch (const unreadable_frame& bad) {
      if (complained_of.insert(from.address).second)
        logs::store.error("store-request-unreadable from {}: {}", from.address, bad.what());
    }
  work_later();
}

void store_state::on_peer(const store_heard& from, const store_read& x) {
  if (!is_of_group(from) || !core->leads() || reads.is_full_of_remote())
    return;
  core->read(reads.add_remote({from.what.from, x.id}));
  work_later();
}

void store_state::on_peer(const store_heard& from, const store_read_answer& x) {
  if (is_of_group(from) && reads.set_index(x.id, x.index))
    work_later();
}

/// A group without data gives way to another one. Its leader first becomes its only voter:
/// otherwise, the group could still acknowledge a write that would be lost.
void store_state::join_other_group() {
  if (!core || founding || !has_no_data())
    return;
  auto now = context->clock.steady();
  auto other = members->group_to_join(identity.group, now);
  if (other.empty())
    return;
  auto& group = core->entries().members();
  bool others_count_on_it = (leader() != raft::nobody && core->changes_members())
                            || (group.has_voter(identity.self) && group.voters.size() > 1);
  bool is_stuck =
    leader() == raft::nobody && now - without_leader_since >= members->blank_group_patience();
  if (!others_count_on_it || is_stuck)
    leave_group("it has no data, and gives way to the group of " + other);
}

void store_state::tend_group() {
  if (!core || !core->leads() || owes_import()) // a new member must find the import in the log
    return;
  auto now = context->clock.steady();
  bool gives_way = has_no_data() && !members->group_to_join(identity.group, now).empty();
  auto next = gives_way ? members->fewer_voters(*core)
                        : members->next_members(*core, identity.group, now, leaving.is_announced);
  if (!next || !core->change_members(*next))
    return;
  logs::store.info("store-group-changed to {} voters and {} learners", next->voters.size(),
                   next->learners.size());
}

} // namespace nacre
