// Reports of the store to operators, to the log, and to other actors through `store_view`.
#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/messages/configs.hpp"
#include "actors/store/store.hpp"
#include "actors/store/store_rules.hpp"
#include "config/join_list.hpp"
#include "logging/logs.hpp"
#include "protocol/text/json_writer.hpp"

namespace nacre {

namespace {

/// JSON parsers read numbers as doubles, which would change large ids.
std::string text_of(raft::member_id x) { return std::to_string(x); }

/// A missing leader is logged after this time, as a normal election is faster. A starting cluster
/// needs longer.
constexpr milliseconds leader_patience{3'000};
constexpr milliseconds first_leader_patience{10'000};

/// If no node has had a leader for this time, this node counts as ready without one. It waits
/// longer if it reaches enough nodes to elect a leader, or to found a group.
constexpr milliseconds lonely_patience{5'000};
constexpr milliseconds beginning_patience{30'000};

/// Each follower lags for a moment, and for longer under load or during an election.
constexpr milliseconds lag_patience{3'000};

/// A node without a leader learns of changes from hellos, which can take about this long.
constexpr milliseconds hearsay_age{1'000};

/// On a full disk, some writes succeed between those that fail.
constexpr milliseconds disk_probation{5'000};

} // namespace

void store_state::on(const describe_store& msg) {
  json_writer out;
  out.begin_object();
  details(out);
  out.end_object();
  complete(msg.answer, {ec::none, out.take()});
}

std::string store_state::hindrance() const {
  if (has_twin())
    return twin + " has a copy of this node's data folder, so both nodes are inactive";
  if (has_diverged())
    return what_of(store_standing::diverged, {});
  return disk.failure.empty() ? std::string()
                              : "this node can't write to its disk: " + disk.failure;
}

std::string store_state::summary() const {
  if (identity.self == raft::nobody)
    return "loading";
  if (!core)
    return "not in a Raft group yet";
  return std::string(to_string(core->role())) + " of term " + std::to_string(core->term()) + ", "
         + std::to_string(core->applied()) + " of " + std::to_string(core->entries().last_index())
         + " log entries applied" + (disk.failure.empty() ? "" : ", disk writes fail")
         + (has_twin() ? ", another node uses a copy of its data folder" : "");
}

std::string store_state::address_of(raft::member_id x) const {
  if (!context->cluster)
    return {};
  return x == identity.self ? context->cluster->self : members->address_of(x);
}

/// The others may have gone on without this node, and their clients may come here.
/// @param has_joined whether it has just caught up for the first time
void store_state::note_doubt(steady_time now, bool has_joined) {
  bool has_leader = leader() != raft::nobody;
  bool may_have_missed =
    (!has_leader && facts.is_leaderless) || context->cluster->pauses.is_catching_up(now);
  // The leader knows the commit index only once an entry of its own term is committed.
  if (may_have_missed || !has_leader)
    missed_up_to = 0;
  else if (auto& log = core->entries();
           missed_up_to == 0 && log.knows(state_at) && log.term_at(state_at) == core->term())
    missed_up_to = core->group_commit();
  bool has_all = has_joined || (caught_up && missed_up_to != 0 && seen_index() >= missed_up_to);
  if ((has_all && !may_have_missed) || !holds(store_rule::doubt_without_leader)) {
    if (!context->store.is_current.exchange(true))
      self->send(context->configs.listeners.get(), became_current{});
  } else if (may_have_missed) {
    context->store.is_current = false;
  }
}

void store_state::note_participation(steady_time now) {
  bool had_caught_up = std::exchange(
    caught_up, caught_up || (leader() != raft::nobody && has_caught_up_at(seen_index())));
  if (members)
    note_doubt(now, caught_up && !had_caught_up);
  if (!members) {
    context->store.standing = store_standing::current;
    return;
  }
  if (leader() != raft::nobody || members->any_has_leader(now))
    leader_heard = now;
  if (identity.self == raft::nobody)
    return;
  note_lag(now);
  note_facts(now);
  note_standing();
  log_conflict(now);
}

void store_state::note_facts(steady_time now) {
  bool may_elect = core ? members->hears_majority(now) : members->hears_all(now);
  auto patience = may_elect ? outlasting_election(beginning_patience) : lonely_patience;
  auto& x = facts;
  x.has_data = !has_no_data();
  x.has_whole_state = has_whole_state() || !holds(store_rule::refuse_when_incomplete);
  x.is_behind = lag.is_behind && holds(store_rule::refuse_when_behind);
  x.has_diverged = has_diverged();
  x.has_joined =
    x.has_joined || votes_here() || does_without_disk(now) || now - leader_heard >= patience;
  // A restarted actor has not published the state whose contents it loads.
  x.loads_contents = configs.is_loading && (shown || !standing().is_ready);
  x.is_leaderless = now - without_leader_since >= outlasting_election(leader_patience);
  x.lacks_voters = core && members->lacks_majority(core->entries().members(), identity.self, now);
  x.reaches_all = members->hears_all(now);
  x.reaches_leader = members->any_has_leader(now);
  x.reaches_data = members->any_keeps_something(now);
  x.reaches_rival = !members->rival(identity.group, now).empty();
  x.knows_data_elsewhere = !members->data_elsewhere(identity.group, now).empty();
  x.is_in_majority = members->is_in_majority(identity.group);
  x.rival_has_majority = !members->rival_with_majority(identity.group).empty();
}

void store_state::note_standing() {
  context->store.standing = standing_of(facts);
  facts.has_joined = facts.has_joined || standing().is_ready;
  context->access.table.set_complete(context->store.is_shown
                                     && standing().serves == served_data::all
                                     && !context->store.awaits_import());
}

/// A state in which this node is a member includes all that was committed before it joined.
bool store_state::has_whole_state() const {
  if (caught_up || !core || state_at == 0)
    return caught_up;
  bool had_it = standing().serves != served_data::none;
  if (!core->entries().knows(state_at)) // a snapshot is on its way to the disk
    return had_it;
  if (!had_it && context->store.is_shown && seen_index() < state_at)
    return false; // queries still return the earlier state
  auto& group = core->entries().members_at(state_at);
  return group.has_voter(identity.self) || group.has_learner(identity.self);
}

void store_state::note_lag(steady_time now) {
  auto own = shown ? seen_index() : state_at;
  // A member with a higher index than the leader's may have diverged.
  bool has_leader = core && (core->leads() || members->stays(leader(), now));
  auto newest = members->newest_state(identity.group, has_leader ? leader() : raft::nobody, now);
  if (has_leader && !core->leads() && core->group_commit() > newest.index)
    newest = {core->group_commit(), address_of(leader())};
  bool is_late = now - lag.since >= outlasting_election(lag_patience);
  if (newest.index <= own)
    lag = {};
  else if (own >= lag.wanted.index)
    lag = {std::move(newest),
           leader() != raft::nobody ? now : std::max(without_leader_since, now - hearsay_age),
           lag.is_behind && is_late};
  else if (is_late || !caught_up || !hindrance().empty())
    lag.is_behind = true;
}

/// A node gets its vote only when it has all data.
bool store_state::does_without_disk(steady_time now) const {
  bool had_all = core && core->entries().members().has_voter(identity.self) && state_at > 0;
  return !disk.failure.empty() && shown && (had_all || !members->any_keeps_something(now));
}

bool store_state::votes_here() const {
  return core && caught_up && hindrance().empty()
         && core->entries().members_at(core->commit()).has_voter(identity.self);
}

std::string store_state::members_concerned(steady_time now) const {
  switch (context->store.standing) {
    using enum store_standing;
    case separate:
    case outnumbered:
      return members->rival(identity.group, now);
    case outdated:
      return members->rival_with_majority(identity.group);
    case waiting:
    case starting_to_wait:
      return join_list(members->silent(now), ", ");
    default:
      return lag.wanted.address;
  }
}

void store_state::log_conflict(steady_time now) {
  if (!standing().is_conflict)
    return;
  auto x = context->store.standing.load();
  auto text = what_of(x, members_concerned(now)) + "; " + std::string(standing().remedy);
  if (!complained_of.insert(text).second)
    return;
  if (x == store_standing::majority_lost)
    logs::store.error("majority-lost: {}", text);
  else if (x == store_standing::diverged)
    logs::store.error("store-diverged: {}", text);
  else
    logs::store.error("data-from-another-cluster: {}", text);
}

/// A twin or a failing disk can come with any standing.
void store_state::add_problem(store_view& x) const {
  if (has_twin() || !disk.failure.empty()) {
    x.problem = hindrance();
    x.remedy = has_twin() ? twin_remedy : disk_remedy;
  } else if (standing().is_conflict) {
    x.problem = x.standing_text;
    x.remedy = standing().remedy;
  }
}

/// Only the former leader can tell a slow node from a crash or a transfer.
void store_state::note_lost_leadership(steady_time now) {
  bool has_lost = members && core && published.leads_here && !core->leads();
  bool is_planned = now < transfer_until || leaving.is_announced;
  if (has_lost && !is_planned && hindrance().empty() && !members->is_any_gone())
    lost_leaderships.push_back(now);
  while (!lost_leaderships.empty() && now - lost_leaderships.front() > lost_leadership_term)
    lost_leaderships.pop_front();
}

void store_state::publish_view() {
  auto now = context->clock.steady();
  note_lost_leadership(now);
  store_view x;
  x.lost_leaderships = lost_leaderships.size();
  x.leader = address_of(leader());
  x.votes_here = votes_here();
  x.can_write = x.votes_here && now >= disk.failed_at + disk_probation;
  x.standing = context->store.standing;
  x.ready = standing().is_ready;
  x.standing_text = what_of(x.standing, members_concerned(now));
  add_problem(x);
  if (core) {
    x.group = identity.group;
    x.term = core->term();
    x.leads_here = core->leads();
    for (auto id : core->entries().members().voters) {
      if (auto address = address_of(id); !address.empty())
        x.voters.push_back(std::move(address));
      if (members && members->stays(id, now))
        x.staying_voters.push_back(members->home_of(id));
    }
    x.voter_count = core->entries().members().voters.size();
    x.shrinks_on_stop = members && members->shrinks_on_stop();
  }
  if (x.voter_count > 0)
    x.expected_voters = members ? members->expected_voters() : 1;
  add_contents(x);
  context->store.loads_contents = configs.is_loading && shown;
  if (context->store.view.get() && x == published)
    return;
  published = x;
  context->store.view.set(std::make_shared<const store_view>(std::move(x)));
}

void store_state::add_contents(store_view& x) const {
  constexpr std::size_t names_max = 20;
  x.missing_contents = configs.missing.size();
  x.missing_names = configs.missing.names(names_max);
  x.awaits_contents = configs.missing.is_any_awaited();
  x.lacks_history = !history.gap.empty() && members && members->listed().size() > 1;
  if (!members || has_no_data())
    return;
  auto now = context->clock.steady();
  for (auto& [address, other] : members->stores()) {
    if (!members->stays(other.id, now))
      continue;
    auto* theirs = other.group == identity.group ? &other.contents : nullptr;
    bool needs = other.said.is_blank
                 || (theirs
                     && (!members->has_loaded(other, core->entries())
                         || (theirs->lacks_history && history.gap.empty())));
    if (auto missing = theirs ? theirs->missing : 0; needs || missing > 0)
      x.incomplete_members.push_back({address, missing, needs});
  }
}

void store_state::log_leader(steady_time now) {
  auto id = leader();
  auto address = address_of(id);
  auto patience = outlasting_election(logged_leader ? leader_patience : first_leader_patience);
  bool is_sure = id != raft::nobody ? !address.empty() : now - without_leader_since >= patience;
  std::pair news(id, id != raft::nobody ? core->term() : 0);
  if (!is_sure || news == logged_leader)
    return;
  logged_leader = news;
  if (id != raft::nobody)
    logs::store.info("store-leader {} of term {}", address, news.second);
  else
    logs::store.error(
      "store-no-leader: persistent instances, settings and namespaces can't be written "
      "until more than half of the members reach each other");
}

void store_state::write_members(json_writer& out) const {
  auto& group = core->entries().members();
  auto write = [&](raft::member_id id, bool votes) {
    out.begin_object().field("id", text_of(id)).field("votes", votes);
    if (auto address = address_of(id); !address.empty())
      out.field("address", address);
    if (auto x = core->members().find(id); x != core->members().end())
      out.field("matchedIndex", x->second.matched)
        .field("lag", core->entries().last_index() - x->second.matched)
        .field("answers", core->answers(x->second))
        .field("getsState", x->second.how == raft::progress::state::state);
    out.end_object();
  };
  out.key("members").begin_array();
  for (auto id : group.voters)
    write(id, true);
  for (auto id : group.learners)
    write(id, false);
  out.end_array();
}

void store_state::details(json_writer& out) const {
  out.field("self", text_of(identity.self)).field("group", text_of(identity.group));
  out.field("state", row_of(published.standing).name);
  out.field("votesHere", published.votes_here).field("ready", published.ready);
  if (!published.problem.empty())
    out.field("problem", published.problem);
  if (has_twin())
    out.field("copyAt", twin);
  if (core) {
    out.field("role", to_string(core->role()))
      .field("leader", text_of(core->leader()))
      .field("term", core->term())
      .field("commitIndex", core->commit())
      .field("appliedIndex", core->applied())
      .field("seenIndex", seen_index())
      .field("persistedIndex", core->persisted())
      .field("lastIndex", core->entries().last_index())
      .field("firstIndex", core->entries().base().index + 1)
      .field("logBytes", core->entries().bytes());
    write_members(out);
  }
  out.field("waitingWrites", writes.size())
    .field("waitingBytes", writes.bytes())
    .field("waitingReads", reads.size());
  disk.write_details(out);
  std::size_t overrides = 0;
  std::size_t metadata = 0;
  for (auto& [service, x] : state.services()) {
    overrides += x.overrides ? x.overrides->size() : 0;
    metadata += x.metadata ? 1 : 0;
  }
  out.key("holds")
    .begin_object()
    .field("services", state.services().size())
    .field("instances", state.instances())
    .field("overrides", overrides)
    .field("servicesWithSettings", metadata)
    .field("namespaces", state.namespaces().size())
    .field("configurations", state.configs().entries.size())
    .end_object();
  out.field("missingContents", configs.missing.size());
  if (!history.gap.empty())
    out.field("lacksConfigurationsUpTo", history.gap.until);
}

} // namespace nacre
