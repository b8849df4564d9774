#include "actors/store/store.hpp"

#include <algorithm>

#include "actors/cluster/cluster_context.hpp"
#include "actors/runtime/batch_threads.hpp"
#include "actors/store/config_effects.hpp"
#include "actors/store/replaced_versions.hpp"
#include "actors/store/store_rules.hpp"
#include "logging/logs.hpp"
#include "protocol/wire/store_codec.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// A starting node without a leader publishes its own committed state after this time. Clients can
/// use an old list, but not an empty one.
constexpr milliseconds showing_patience{5'000};

/// A node without any state waits longer if it can get one from others: clients are better off
/// there. It doesn't wait forever, as ephemeral instances need no leader.
constexpr milliseconds blank_showing_patience{60'000};

constexpr auto disk_retry = 1s;

} // namespace

void store_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  if (context->has_threads_for_disk)
    set_batch_work(false);
  auto session = context->run_id + self->id(); // an actor that replaces a failed one has another id
  random.seed(session);
  writes = pending_writes(session);
  reads = pending_reads(random());
  began = ticked = without_leader_since = leader_heard = context->clock.steady();
  facts.has_joined = standing().is_ready; // a restarted actor must not make the node unready
  reset_configs();
  if (context->cluster) {
    if (!context->store.is_shown)
      context->access.table.set_complete(false);
    members.emplace(context->cluster->self, context->options.cluster);
    list_members(); // a hello without a list would say that this node stops
  }
  self->set_exit_handler([this](const caf::exit_msg& msg) {
    if (msg.reason != caf::exit_reason::user_shutdown || !context->stopping)
      return self->quit(msg.reason);
    leaving.is_ending = true;
    end_when_written();
  });
  send_to_writer(load_store{});
  schedule_tick();
}

/// After its stop, the node may start alone, and must show what it has shown before.
void store_state::end_when_written() {
  if (!leaving.is_ending)
    return;
  if (core && disk.failure.empty())
    send_to_disk();
  if (!core || !disk.round || !disk.failure.empty())
    self->quit(caf::exit_reason::user_shutdown);
}

void store_state::on(const store_loaded& msg) {
  bool is_founded = founding && msg.contents && msg.contents->identity.group == founding->group;
  if (core || (founding && !is_founded))
    return; // the answer to a repeated request
  disk_works();
  if (std::exchange(founding, {}))
    left_group = 0;
  if (!msg.contents || msg.contents->identity.group == 0) {
    identity = {msg.contents ? msg.contents->identity.self : random_id(), 0};
    if (!context->cluster)
      found(random_id(), {{identity.self}, {}});
    return;
  }
  auto& found = *msg.contents;
  identity = found.identity;
  stored_level = found.level;
  if (context->cluster)
    context->cluster->assume_level(found.level);
  history.gap = found.lacks;
  state = found.state.empty() ? replicated_state() : replicated_state::load(found.state);
  state_at = found.member.base.index;
  look_for_missing_contents();
  disk.snapshot_bytes = found.state.size();
  // A node that runs alone can commit its whole log: no other node could replace entries.
  bool was_alone = found.member.group() == raft::membership{{identity.self}, {}};
  if ((!context->cluster || was_alone) && !found.member.entries.empty())
    found.member.commit = found.member.entries.back().at.index;
  raft::settings how;
  how.self = identity.self;
  how.seed = random();
  // The heartbeats stay, as they must satisfy members with the least timeout too.
  how.leader_timeout = context->options.cluster.election_timeout;
  how.extra_vote_time = context->options.cluster.extra_election_time();
  how.chunk_bytes = context->store.sizes.snapshot_chunk_bytes;
  core.emplace(how, std::move(found.member), context->clock.steady());
  if (was_alone && members && members->listed().size() > 1) {
    apply_committed();
    if (has_no_data() && state.configs().last_number == 0) // a history is worth keeping
      return leave_group("it has no data, and this node is no longer alone");
  }
  core->tick(context->clock.steady());
  work();
  repair_contents(context->clock.steady());
}

// --- the core ---

void store_state::work_later() {
  if (!std::exchange(works_soon, true))
    self->send(self, work_on_store{});
}

void store_state::on(const work_on_store&) {
  works_soon = false;
  // A follower at rest ticks with its leader's heartbeats, so it needs no wakeups of its own.
  if (context->clock.steady() - ticked >= tick_interval())
    tick();
  else
    work();
}

void store_state::work() {
  if (!core)
    return;
  if (!core->leads()) {
    writes.in_log.clear();
    reads.clear_remote();
    complete(std::exchange(transfer, nullptr));
  }
  apply_committed();
  if (context->cluster)
    context->cluster->assume_level(state.used_level());
  record_import();
  send_writes();
  send_messages();
  take_reads();
  reads.complete_up_to(seen_index());
  send_to_disk();
  offer_state();
  shorten_log();
  context->store.pending_writes = static_cast<std::int64_t>(writes.size());
  if (published.term != core->term() || published.leads_here != core->leads())
    publish_view();
  schedule_tick();
}

void store_state::apply_committed() {
  entries_committed out;
  for (auto& x : core->take_committed())
    apply(x, out);
  // A restarted actor applies its log again.
  if (auto last = state.configs().last_number; last > context->configs.last_change)
    context->configs.last_change = last;
  if (core->leads())
    note_group_commit();
  bool has_caught_up =
    leader() != raft::nobody && !configs.is_loading && has_caught_up_at(state_at);
  if (!shown && (has_caught_up || outdates_failed_actor()))
    return show_state();
  if (!shown || out.effects.empty())
    return;
  out.when_seen = when_seen();
  self->send(context->store.publisher.get(), std::move(out));
}

/// Queries must follow at once, as the disk drops the contents of replaced versions.
bool store_state::outdates_failed_actor() const {
  return context->store.is_shown && state_at > context->store.published_index;
}

/// The leader knows the commit index only once an entry of its own term is committed.
void store_state::note_group_commit() {
  if (!caught_up && leader() != raft::nobody && state_at >= joined_at
      && !has_caught_up_at(state_at))
    joined_at = holds(store_rule::serve_after_catching_up) ? core->group_commit() : core->commit();
}

bool store_state::has_caught_up_at(std::uint64_t index) const {
  auto& log = core->entries();
  return joined_at > 0 && index >= joined_at && log.knows(joined_at)
         && log.term_at(joined_at) == core->term();
}

void store_state::show_if_without_leader(steady_time now) {
  bool lacks_all = state_at == 0 && disk.failure.empty() && members->any_keeps_something(now);
  auto patience = outlasting_election(lacks_all ? blank_showing_patience : showing_patience);
  // A node whose disk fails can't follow a leader, so it doesn't matter when there was one.
  auto alone_since = disk.failure.empty() ? std::max(began, without_leader_since) : began;
  if (!shown && identity.self != raft::nobody && !is_restart(origin) && !configs.is_loading
      && now - alone_since >= patience)
    show_state();
}

void store_state::show_state() {
  auto at = core ? core->applied() : 0;
  if (!std::exchange(shown, true))
    logs::store.info(
      "store-ready {} instances, {} services, {} namespaces, up to log index {} of term {}",
      state.instances(), state.services().size(), state.namespaces().size(), at,
      core ? core->term() : 0);
  showing = random_id();
  entries_committed out;
  out.is_whole_state = true;
  for (auto& x : state.everything())
    out.effects.push_back({{}, std::move(x), {}, nullptr});
  out.when_seen = when_seen();
  self->send(context->store.publisher.get(), std::move(out));
}

void store_state::on(const resend_state&) {
  if (shown)
    show_state();
}

void store_state::apply(const raft::entry& x, entries_committed& out) {
  state_at = x.at.index;
  if (removing && removing->at.index == x.at.index)
    answer_removal(x.at);
  if (x.kind != raft::entry_kind::command)
    return;
  auto request = decode_request(x.data);
  writes.in_log.erase({request.session, request.number});
  auto last_change = state.configs().last_number;
  auto applied = state.apply(request, x.at.index);
  for_each_config_effect(applied, [this](auto& change) { keep_config(change); });
  for (auto& step : applied.steps)
    out.effects.push_back({{}, std::move(step), request.by, nullptr, true, x.at.index});
  if (writes.names_versions(request)) {
    applied.done.version = versions_for(state, request.what).replaced();
    if (applied.done.ok() && state.configs().last_number != last_change)
      applied.done.text = std::to_string(state.configs().last_number); // for an undo
    if (applied.done.is_conflict() && !request.if_version.empty())
      applied.done.code = ec::version_conflict;
  }
  auto answer = writes.take_committed(request);
  out.effects.push_back({std::move(applied.done), std::move(applied.change), std::move(request.by),
                         std::move(answer), false, x.at.index});
}

// --- publishing ---

published_up_to store_state::when_seen() {
  context->store.published_index = sent = state_at;
  return {showing, sent};
}

void store_state::on(const published_up_to& msg) {
  if (msg.showing != showing)
    return;
  seen = std::max(seen, msg.index);
  context->store.is_shown = true;
  reads.complete_up_to(seen_index());
}

std::uint64_t store_state::seen_index() const {
  return !shown ? 0 : seen == sent ? state_at : seen;
}

// --- the disk ---

void store_state::send_to_disk() {
  if (disk.round)
    return;
  auto now = context->clock.steady();
  auto round = core->take_round(leaving.is_ending || now >= disk.commit_due());
  if (!round)
    return;
  if (round->state) {
    // An unreadable state must fail this actor before it gets to the disk.
    disk.received_state = replicated_state::load(*round->state->bytes);
    note_missing_history(disk.received_state);
    disk.snapshot = nullptr; // it is older
  }
  send_to_writer(disk.start_round(std::move(*round), now));
}

void store_state::on(const round_written& msg) {
  auto done = disk.finish_round(msg);
  if (!done)
    return;
  disk_works();
  if (done->state) {
    note_path(store_path::snapshot_received);
    bool has_new_configs = disk.received_state.configs().last_number != state.configs().last_number;
    state = std::move(disk.received_state);
    state_at = done->state->last.index;
    shown = shown || outdates_failed_actor();
    if (has_new_configs)
      look_for_missing_contents();
    disk.snapshot_bytes = done->state->bytes->size();
    if (shown)
      show_state();
  }
  core->on_persisted(msg.number);
  work();
  end_when_written();
}

void store_state::disk_works() {
  if (disk.retry_is_scheduled)
    return; // a small write may succeed after a large one has failed
  if (!std::exchange(disk.failure, {}).empty())
    logs::store.info("store-disk-recovered");
  context->store.fails = false;
}

void store_state::disk_fails(const std::string& why) {
  if (disk.failure.empty())
    logs::store.error(
      "store-disk-failed: {}; until it works, this node can't confirm replicated writes", why);
  disk.failure = why;
  disk.failed_at = context->clock.steady();
  if (configs.is_loading)
    note_path(store_path::disk_failed_while_loading);
  context->store.fails = true;
  if (core && context->cluster)
    core->step_down(); // a node whose disk works should lead
  // A node that runs alone can't become the leader now, but has everything that was committed.
  if (!context->cluster && !shown && (core || founding))
    show_state();
}

void store_state::on(const disk_failed& msg) {
  disk_fails(msg.why);
  if (!std::exchange(disk.retry_is_scheduled, true))
    self->delayed_send(self, disk_retry, ask_disk_again{});
}

/// Repeats what has not been confirmed. Writing the same round twice changes nothing.
void store_state::on(const ask_disk_again&) {
  disk.retry_is_scheduled = false;
  if (founding)
    send_to_writer(*founding);
  else if (!core)
    send_to_writer(load_store{});
  for (auto& batch : configs.writes.unconfirmed())
    send_to_writer(batch);
  if (auto& step = configs.check.under_way())
    send_to_writer(*step);
  stored_level = wire_level::none; // it is written again
  history.is_writing = false;      // the rows are requested again
  history.part = {};
  if (!history.gap.empty())
    send_to_writer(write_history{{}, {}, history.gap});
  if (disk.snapshot && !disk.snapshot_waits_for)
    send_to_writer(disk.start_snapshot());
  if (disk.round) // last, as it is the most likely to succeed
    send_to_writer(write_round{disk.round});
  if (core && !disk.round && !disk.snapshot && configs.writes.unconfirmed().empty())
    disk_works(); // nothing is left to write; the next round tests the disk
}

void store_state::shorten_log() {
  auto& log = core->entries();
  if (disk.snapshot || state_at != core->applied()
      || log.bytes() < std::max(context->store.sizes.long_log_bytes, disk.snapshot_bytes))
    return;
  auto bytes = std::make_shared<const std::string>(state.save());
  disk.snapshot_bytes = bytes->size();
  disk.snapshot = std::make_shared<const raft::state_image>(raft::state_image{
    {log.term_at(state_at), state_at}, log.members_at(state_at), std::move(bytes)});
  write_config_changes();
  disk.snapshot_waits_for = configs.writes.last_batch();
  start_snapshot_if_safe();
}

/// A snapshot replaces the log, which is the only place that has unwritten contents.
void store_state::start_snapshot_if_safe() {
  if (!disk.snapshot || !disk.snapshot_waits_for)
    return;
  if (configs.writes.is_written(*disk.snapshot_waits_for)
      || !holds(store_rule::snapshot_after_contents))
    send_to_writer(disk.start_snapshot());
  else
    note_path(store_path::snapshot_waited_for_contents);
}

void store_state::on(const state_part_written& msg) {
  if (!disk.is_current_part(msg))
    return;
  disk_works();
  if (!msg.is_last)
    return send_to_writer(disk.next_part());
  core->compact(msg.index);
  disk.finish_snapshot();
}

void store_state::offer_state() {
  if (core->wants_state() && state_at == core->applied())
    core->offer_state(state_at, std::make_shared<const std::string>(state.save()));
}

store_actor::behavior_type store(store_actor::stateful_pointer<store_state> self,
                                 node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
