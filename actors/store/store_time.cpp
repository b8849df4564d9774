// The periodic work of the store, and the alarm that schedules it.
#include <algorithm>

#include "actors/cluster/client_loads.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "actors/store/store.hpp"

namespace nacre {

namespace {

/// While anything is in progress. Elections depend on the first.
constexpr milliseconds member_tick_interval{50};
constexpr milliseconds lone_tick_interval{250};

/// A link that was only reset is open again after this time. The address of a container that has
/// ended may refuse no connection.
constexpr milliseconds redial_time{250};

/// No message reports that a query has found a damaged content.
constexpr milliseconds store_rest_max{1'000};

} // namespace

milliseconds store_state::outlasting_election(milliseconds usual) const {
  return context->options.cluster.outlasting_election(usual);
}

milliseconds store_state::tick_interval() const {
  return context->cluster ? member_tick_interval : lone_tick_interval;
}

bool store_state::is_at_rest() const {
  if (!votes_here() || leader() == raft::nobody || core->changes_members())
    return false;
  bool has_requests =
    writes.size() > 0 || reads.size() > 0 || transfer || removing || leaving.is_announced;
  bool has_all_data = lag.wanted.index == 0 && configs.missing.size() == 0 && history.gap.empty()
                      && (!members || (context->store.is_current && standing().is_ready));
  return !has_requests && has_all_data && !disk.round && configs.writes.is_idle();
}

void store_state::schedule_tick() {
  auto now = context->clock.steady();
  auto due = ticked + tick_interval();
  if (is_at_rest()) {
    auto commit_due = core->has_unstored_commit() ? disk.commit_due() : steady_time::max();
    due = std::max(
      due, std::min({commit_due, leader_ends(), configs.check.due(), ticked + store_rest_max}));
    due = std::min(due, core->deadline());
  }
  timer.set(self, std::max(due, now + milliseconds(1)), now);
}

void store_state::on(const timer_fired& msg) {
  if (timer.rings(msg))
    tick();
}

void store_state::on(const cluster_changed&) { tick(); }

bool store_state::advance_core(steady_time now) {
  if (!core || !hindrance().empty())
    return false;
  core->set_time(now);
  return true;
}

steady_time store_state::leader_ends() const {
  auto view = members ? context->cluster->now() : nullptr;
  auto* node = view ? view->find(members->address_of(leader())) : nullptr;
  if (node && (node->dead || node->seems_stopped()))
    return never;
  return node && node->has_closed_link() && node->link_closed_at
           ? *node->link_closed_at + redial_time
           : steady_time::max();
}

void store_state::tick() {
  end_when_written();
  auto now = ticked = context->clock.steady();
  advance_core(now);
  expire(now);
  if (leader() != raft::nobody) // a longer silence is a pause of this node
    without_leader_since =
      now - std::min(core->silence(), context->options.cluster.election_timeout);
  if (members) {
    show_if_without_leader(now);
    list_members();
    join_other_group();
    begin_a_group();
    tend_group();
    try_to_leave(now);
    say_hello();
    log_leader(now);
    store_level();
  }
  note_participation(now);
  publish_view();
  if (!core)
    return schedule_tick();
  if (disk.hangs(now))
    disk_fails("a write has been running for more than 3 s");
  core->yield(context->is_draining() && !nodes_for_clients(*context).empty());
  if (hindrance().empty()) {
    if (now >= leader_ends())
      core->lose_leader();
    core->tick(now);
  }
  write_config_changes();
  trim_config_history(now);
  repair_contents(now);
  ask_for_history(now);
  resend_writes();
  for (auto& [id, x] : reads.all())
    ask_leader(id, x);
  work();
}

} // namespace nacre
