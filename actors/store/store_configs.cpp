// Contents of configurations go to the disk, but not into snapshots. What this node lacks follows
// from comparing its disk with the replicated state, and other nodes send it.
#include <algorithm>

#include "actors/store/config_archive.hpp"
#include "actors/store/store.hpp"
#include "actors/store/store_rules.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

bool is_one_content(const config_gap& rows) { return config_archive::first_in(rows) >= rows.until; }

} // namespace

void store_state::reset_configs() {
  auto& sizes = context->store.sizes;
  configs = {{}, content_check(sizes), missing_contents(sizes.fetches_max)};
  history = {};
}

// --- writing ---

void store_state::keep_config(const configs::effect& x) {
  if (x.events.empty() && !x.content)
    return;
  for (auto& event : x.events)
    configs.missing.remove(event.before.number);
  context->configs.contents.add_unwritten(x);
  configs.writes.add(x);
  if (configs.writes.is_large())
    write_config_changes();
}

void store_state::write_config_changes() {
  if (auto batch = configs.writes.take(); batch.changes)
    send_to_writer(std::move(batch));
}

void store_state::on(const configs_written& msg) {
  auto changes = configs.writes.confirm(msg.batch);
  if (!changes)
    return;
  disk_works();
  for (auto& x : *changes) {
    context->configs.contents.written(x);
    if (configs.missing.remove(x.content_number) && shown)
      caf::anon_send(context->configs.listeners.get(), config_data_changed{x.key, true});
  }
  start_snapshot_if_safe();
  fetch_contents(context->clock.steady());
}

// --- finding what is missing ---

void store_state::look_for_missing_contents() {
  // Drop the pending writes of a failed actor, so that the check finds their contents missing.
  auto& contents = context->configs.contents;
  write_config_changes();
  contents.written_up_to(state.configs().last_number);
  for (auto& batch : configs.writes.unconfirmed())
    for (auto& x : *batch.changes)
      contents.add_unwritten(x);
  configs.missing = missing_contents(context->store.sizes.fetches_max);
  configs.check.restart(state.configs());
  configs.is_incomplete =
    members && configs.check.is_in_fast_pass() && holds(store_rule::ready_after_contents);
  set_loading(configs.is_incomplete);
}

void store_state::set_loading(bool is_loading) {
  if (std::exchange(configs.is_loading, is_loading) == is_loading)
    return;
  if (is_loading && shown) { // before queries see a new state
    facts.loads_contents = true;
    note_standing();
    publish_view();
  }
  work_later();
}

void store_state::repair_contents(steady_time now) {
  auto suspects = context->configs.contents.take_suspects();
  std::erase_if(suspects, [this](auto number) { return configs.missing.prefer(number); });
  configs.check.add_suspects(suspects);
  if (auto step = configs.check.next(state.configs(), context->configs.contents, now))
    send_to_writer(std::move(*step));
  fetch_contents(now);
  if (members)
    members->note_own_missing(configs.missing.size());
  if (configs.check.is_in_fast_pass())
    return;
  // Right after the start, members that have the contents may not have sent a hello yet.
  bool knows_members = !members || now - began >= store_members::hello_term;
  bool is_settled =
    configs.missing.size() == 0 || (knows_members && !configs.missing.is_any_awaited());
  log_missing_contents(is_settled);
  configs.is_incomplete = configs.is_incomplete && configs.missing.size() > 0;
  // A member that returns with the same gaps must not make all nodes unready.
  if (is_settled)
    set_loading(false);
  else if (configs.is_incomplete && members->any_has_more(identity.group, now))
    set_loading(true);
}

void store_state::on(const contents_verified& msg) {
  if (!configs.check.finish(msg))
    return;
  for (auto number : msg.intact)
    configs.missing.remove(number);
  for (auto& x : msg.lacking) {
    auto* current = state.configs().find(x.entry->key);
    if (!current || !current->version(x.number))
      continue;
    if (auto known = context->configs.contents.find(x.version())) {
      note_path(store_path::content_taken_from_memory);
      keep_config({x.entry->key, x.entry, {}, std::move(known), x.number});
    } else {
      configs.missing.add(x);
    }
  }
  repair_contents(context->clock.steady());
  schedule_tick();
}

void store_state::log_missing_contents(bool is_settled) {
  auto count = configs.missing.size();
  if (count == 0) {
    configs.logged_lost = false;
    if (std::exchange(configs.logged_missing, false))
      logs::store.info(
        "store-configs-complete: the contents of all configurations are on the disk");
    return;
  }
  if (!std::exchange(configs.logged_missing, true))
    logs::store.warn("store-configs-missing {}: their contents are not on the disk, or damaged",
                     count);
  if (is_settled && !std::exchange(configs.logged_lost, true))
    logs::store.error("store-configs-lost {}: no reachable node has their contents; nacre status "
                      "names them",
                      count);
}

content_report store_state::own_contents() const {
  // A diverged node reports that it is loading, so that other nodes ignore its log index.
  return {configs.is_loading || has_diverged(), state_at, configs.missing.size(),
          !history.gap.empty()};
}

// --- fetching ---

std::vector<raft::member_id> store_state::content_sources(steady_time now) const {
  if (!members)
    return {};
  auto sources = members->content_sources(identity.group, now);
  // Its snapshot may arrive before its hello.
  if (auto id = leader();
      id != raft::nobody && id != identity.self && !std::ranges::contains(sources, id))
    sources.push_back(id);
  return sources;
}

void store_state::fetch_contents(steady_time now) {
  if (configs.missing.size() == 0)
    return;
  auto is_lost = [&](raft::member_id by, steady_time asked) {
    return is_unanswered(by, asked, now);
  };
  for (auto& x : configs.missing.requests(content_sources(now), now, is_lost))
    send(x.to, store_config_request{x.rows});
}

void store_state::on_peer(const store_heard& from, store_config_answer& x) {
  if (!is_of_group(from))
    return;
  auto now = context->clock.steady();
  if (auto fetched = configs.missing.receive(from.what.from, x, now))
    keep_config(*fetched);
  fetch_contents(now);
  take_history(x);
}

// --- sending ---

void store_state::on_peer(const store_heard& from, const store_config_request& x) {
  if (is_of_group(from) && may_send_rows(x.gap)) {
    write_config_changes();
    send_to_writer(read_config_rows{from.what.from, x.gap});
  }
}

bool store_state::may_send_rows(const config_gap& rows) const {
  if (state.configs().last_number < rows.until)
    return false;
  return is_one_content(rows) || history.gap.empty()
         || members->all_lack_history(context->clock.steady());
}

void store_state::on(config_rows_read& msg) {
  auto& contents = context->configs.contents;
  for (auto number : msg.damaged) {
    note_path(store_path::damaged_row_withheld);
    contents.suspect(number);
  }
  auto newest = contents.latest_unwritten(msg.gap.until + 1, 1);
  bool lacks_change = !newest.empty() && newest.front().number >= config_archive::first_in(msg.gap);
  bool lacks_content = is_one_content(msg.gap) && contents.has_unwritten(msg.gap.until)
                       && (msg.rows.empty() || msg.rows.front().place != msg.gap.after + 1);
  if (!core || lacks_change || lacks_content)
    return; // the answer would leave out what this node has in memory
  send(msg.to, store_config_answer{msg.gap, std::move(msg.rows)});
}

} // namespace nacre
