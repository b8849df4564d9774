// Requests that wait for the group: writes, linearizable reads, and changes by operators.
#include <algorithm>
#include <unordered_set>

#include "actors/cluster/client_loads.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "actors/store/store.hpp"
#include "logging/logs.hpp"
#include "protocol/wire/store_codec.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// How long a caller waits for a write or a read.
constexpr milliseconds request_timeout{3'000};

/// A request must fit into a frame of 16 MiB together with the rest of the message.
constexpr std::size_t request_bytes_max = 8 * 1024 * 1024;

/// A frame gets no further requests once it has this size.
constexpr std::size_t frame_bytes = 256 * 1024;

/// After this time the leader gives up handing over the leadership.
constexpr milliseconds transfer_patience{1'000};

/// A stopping node waits this long until the other voters can do without it.
constexpr milliseconds leaving_patience{25'000};
/// It waits at least this long, to find out which other nodes are about to stop.
constexpr milliseconds announcing_time{200};
/// It stops waiting if there has been no leader for this time, as nobody else changes the group.
constexpr milliseconds leaderless_patience{5'000};
/// It also stops waiting if the group has not changed for this time.
constexpr milliseconds step_patience{5'000};

constexpr auto no_leader = "the cluster has no leader: more than half of its nodes must reach "
                           "each other";

} // namespace

void store_state::on(propose& msg) {
  if (msg.by_leader_only && !(core && core->leads()))
    return;
  if (auto why = hindrance(); !why.empty())
    return complete(msg.answer, {ec::unavailable, std::move(why)});
  if (context->work.was_paused()) // its caller may have given up, and written again elsewhere
    return complete(
      msg.answer,
      {ec::unavailable, "this node was paused, so the request may be outdated; try again"});
  if (writes.is_full())
    return complete(msg.answer, {ec::unavailable, "too many writes are waiting for the cluster"});
  auto x = writes.next_request();
  x.by = std::move(msg.by);
  x.at_ms = to_ms(context->clock.agreed());
  x.what = std::move(msg.what);
  if (msg.wants_new_rules || !msg.if_version.empty()
      || std::holds_alternative<replicated::change_role>(x.what)) {
    x.rules = replicated::newest_rules;
    x.if_version = msg.if_version;
  }
  auto request = encode_request(x);
  if (request.size() > request_bytes_max)
    return complete(msg.answer,
                    {ec::limit_reached, "the write has " + std::to_string(request.size())
                                          + " bytes, which is more than the limit of "
                                          + std::to_string(request_bytes_max)});
  writes.add(std::move(request), std::move(msg.answer), context->clock.steady() + request_timeout,
             msg.names_versions || !msg.if_version.empty());
  work_later();
}

void store_state::send_writes() {
  if (shown && leader() != raft::nobody)
    send_to_leader(writes.take_new(context->clock.steady(), core->term()));
}

void store_state::resend_writes() {
  if (leader() == raft::nobody)
    return;
  auto now = context->clock.steady();
  auto peer = core->leads() ? nullptr : peer_of(leader());
  std::unordered_set<std::string_view> in_log; // these only wait for the disks
  auto is_lost = [&](const std::string& request, steady_time sent) {
    if (peer && !context->cluster->has_answered(*peer, sent, now))
      return false;
    auto& log = core->entries();
    if (in_log.empty())
      for (auto index = core->applied() + 1; index <= log.last_index(); ++index)
        if (log.term_at(index) == core->term())
          in_log.insert(log.at(index).data);
    return !in_log.contains(request);
  };
  send_to_leader(writes.take_unconfirmed(now, core->term(), is_lost));
}

void store_state::send_to_leader(std::vector<std::string> requests) {
  if (core->leads()) {
    for (auto& x : requests)
      propose_once(std::move(x));
    return;
  }
  // A link holds only a limited number of frames, so small requests share one.
  store_request frame;
  std::size_t bytes = 0;
  for (auto& x : requests) {
    bytes += x.size();
    frame.requests.push_back(std::move(x));
    if (bytes < frame_bytes)
      continue;
    send(leader(), std::exchange(frame, {}));
    bytes = 0;
  }
  if (!frame.requests.empty())
    send(leader(), std::move(frame));
}

void store_state::propose_once(std::string bytes) {
  auto request = decode_request(bytes);
  pending_writes::request_id id(request.session, request.number);
  if (!writes.in_log.contains(id) && core->propose(std::move(bytes)))
    writes.in_log.insert(id);
}

void store_state::expire(steady_time now) {
  auto why = [&](bool may_take_effect) -> outcome {
    auto cause = hindrance();
    if (cause.empty())
      cause =
        leader() == raft::nobody ? no_leader : "the cluster did not confirm the request within 3 s";
    return {ec::unavailable, cause + (may_take_effect ? "; a write may still take effect" : "")};
  };
  for (auto& x : writes.take_expired(now))
    complete(x.answer, why(x.was_sent));
  for (auto& answer : reads.take_expired(now))
    complete(answer, why(false));
  if (removing && removing->until <= now)
    complete(std::exchange(removing, {})->answer, why(true));
  if (transfer && transfer_until <= now)
    complete(std::exchange(transfer, nullptr),
             {ec::unavailable, "the other node did not become the leader in time"});
}

// --- linearizable reads (dissertation §6.4) ---

void store_state::on(confirm_reads& msg) {
  if (reads.is_full())
    return complete(msg.answer, {ec::unavailable, "too many reads are waiting for the leader"});
  auto& [id, x] = reads.add(std::move(msg.answer), context->clock.steady() + request_timeout);
  ask_leader(id, x);
  work_later();
}

void store_state::ask_leader(std::uint64_t id, pending_reads::read& x) {
  auto now = context->clock.steady();
  if (!core || !x.must_ask(now))
    return;
  bool is_asked = core->leads() ? core->read(id) : send(leader(), store_read{id});
  if (is_asked)
    x.asked = now;
}

void store_state::take_reads() {
  for (auto& ready : core->take_reads()) {
    if (reads.set_index(ready.id, ready.index))
      continue;
    if (auto remote = reads.take_remote(ready.id))
      send(remote->member, store_read_answer{remote->id, ready.index});
  }
}

// --- operators ---

bool store_state::refuse_unless_leader(const ticket_ptr& answer) const {
  if (core && core->leads())
    return false;
  auto at = members ? members->address_of(leader()) : std::string();
  complete(answer, {ec::illegal_value,
                    at.empty() ? "the cluster has no leader"
                               : "this node is not the leader; send the request to " + at});
  return true;
}

/// @param text an address, or a member id in digits
raft::member_id store_state::find_member(const std::string& text) const {
  auto& group = core->entries().members();
  for (auto* ids : {&group.voters, &group.learners})
    for (auto x : *ids)
      if (std::to_string(x) == text || (members && members->address_of(x) == text))
        return x;
  return raft::nobody;
}

raft::member_id store_state::best_successor() const {
  auto best = raft::nobody;
  auto in_service = nodes_for_clients(*context);
  auto serves = [&](const std::string& address) {
    return std::ranges::any_of(in_service, [&](auto& x) { return x.address == address; });
  };
  // Without a successor, a stopping leader would leave the others to an election.
  std::tuple<bool, bool, std::uint64_t> best_rank;
  for (auto& [id, x] : core->members()) {
    std::tuple rank(serves(members->address_of(id)), core->answers(x), x.matched);
    if (core->entries().members().has_voter(id) && rank >= best_rank
        && members->stays(id, context->clock.steady())) {
      best = id;
      best_rank = rank;
    }
  }
  return best;
}

void store_state::on(transfer_leadership& msg) {
  if (refuse_unless_leader(msg.answer))
    return;
  if (transfer)
    return complete(msg.answer, {ec::unavailable, "the leadership is already being transferred"});
  advance_core(context->clock.steady());
  auto to = msg.to.empty() ? best_successor() : find_member(msg.to);
  auto view = context->cluster ? context->cluster->now() : nullptr;
  auto known = view ? view->find(members->address_of(to)) : nullptr;
  if (known && known->drained && (takes_clients(*context) || !nodes_for_clients(*context).empty()))
    return complete(msg.answer, {ec::illegal_value, known->address
                                                      + " is drained. Put it back "
                                                        "into service before it leads"});
  if (!core->transfer(to))
    return complete(msg.answer,
                    {ec::illegal_value, "no other node with this address or id has a vote"});
  hand_over(to, std::move(msg.answer));
}

void store_state::hand_over(raft::member_id to, ticket_ptr answer) {
  logs::store.info("store-leadership-transfer to {}", members->address_of(to));
  transfer = std::move(answer);
  auto patience = std::min(outlasting_election(transfer_patience), request_timeout);
  transfer_until = context->clock.steady() + patience;
  work_later();
}

// --- stopping this node ---

void store_state::on(prepare_to_leave& msg) {
  auto now = context->clock.steady();
  leaving.answer = std::move(msg.answer);
  leaving.is_announced = members && members->listed().size() > 1;
  leaving.began = leaving.group_changed = now;
  if (!leaving.is_announced || !core)
    try_to_leave(now);
  schedule_tick();
}

bool store_state::is_needed(steady_time now) {
  auto& log = core->entries();
  auto& group = log.members_at(core->commit());
  if (group != leaving.group) {
    leaving.group = group;
    leaving.group_changed = now;
  }
  auto others = members->staying(group, identity.self, now);
  bool can_lead = others > group.voters.size() / 2;
  // A node that has just started may not have received hellos yet.
  bool any_answers = others > 0
                     || (leader() != raft::nobody && leader() != identity.self
                         && members->home_of(leader()).empty());
  bool may_grow =
    std::ranges::any_of(group.learners, [&](auto id) { return members->stays(id, now); });
  bool may_change = (may_grow || members->shrinks_on_stop()) && any_answers
                    && now - without_leader_since < outlasting_election(leaderless_patience)
                    && now - leaving.group_changed < outlasting_election(step_patience);
  return !can_lead && may_change;
}

/// Hellos announce the stop. In a group that shrinks on a stop, the leader then removes votes until
/// the other voters are a majority (see `store_members`).
void store_state::try_to_leave(steady_time now) {
  if (!leaving.answer)
    return;
  if (leaving.is_announced && core) {
    auto waited = now - leaving.began;
    if (waited < announcing_time)
      return;
    if (waited < leaving_patience && is_needed(now)) {
      if (!std::exchange(leaving.is_logged, true))
        logs::store.info(
          "shutdown-delayed: without this node, the remaining voters are not a majority");
      return;
    }
  }
  auto answer = std::exchange(leaving.answer, nullptr);
  auto to = members && core && core->leads() && !transfer ? best_successor() : raft::nobody;
  if (to != raft::nobody && core->transfer(to))
    hand_over(to, std::move(answer));
  else
    complete(answer);
}

// --- removing members ---

void store_state::on(remove_member& msg) {
  if (refuse_unless_leader(msg.answer))
    return;
  auto who = find_member(msg.who);
  if (who == raft::nobody || who == identity.self)
    return complete(msg.answer,
                    {ec::illegal_value, "there is no other member with this address or id"});
  if (members->stays(who, context->clock.steady())) // it would join again
    return complete(msg.answer, {ec::illegal_value,
                                 "it is running at " + members->home_of(who) + ". Stop it first"});
  auto next = core->entries().members();
  std::erase(next.voters, who);
  std::erase(next.learners, who);
  auto at = removing ? std::nullopt : core->change_members(std::move(next));
  if (!at)
    return complete(msg.answer,
                    {ec::unavailable, "another member is being added or removed, try again"});
  removing = {std::move(msg.answer), context->clock.steady() + request_timeout, who, *at};
  work_later();
}

void store_state::answer_removal(raft::position at) {
  auto done = std::exchange(removing, {});
  if (at != done->at)
    return complete(done->answer,
                    {ec::unavailable, "a new leader has undone the removal, try again"});
  logs::store.info("store-member-removed {} by an operator", done->who);
  complete(done->answer);
}

} // namespace nacre
