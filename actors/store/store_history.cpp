// The history of configurations is not in snapshots either. After a snapshot, this node copies it
// from another one, once it has the current contents.
#include "actors/store/config_archive.hpp"
#include "actors/store/store.hpp"
#include "actors/store/store_rules.hpp"

namespace nacre {

namespace {

constexpr milliseconds trim_interval{600'000};

} // namespace

void store_state::trim_config_history(steady_time now) {
  auto days = context->options.configs.history_days;
  bool knows_time = leader() != raft::nobody && !context->clock.awaits_others();
  if (days == 0 || !knows_time || now - history.trimmed < trim_interval)
    return;
  history.trimmed = now;
  send_to_writer(
    trim_history{to_ms(context->clock.surely_reached()) - std::int64_t{days} * 24 * 3600 * 1000});
}

/// Call this before a snapshot of the leader goes to the disk.
void store_state::note_missing_history(const replicated_state& next) {
  auto known = state.configs().last_number;
  auto until = next.configs().last_number;
  if (until <= known)
    return;
  write_config_changes();
  if (history.gap.empty())
    history.gap.after = config_archive::end_of(known);
  history.gap.until = until;
  send_to_writer(write_history{{}, {}, history.gap});
}

void store_state::ask_for_history(steady_time now) {
  bool needs_contents = configs.is_loading || state.configs().last_number < history.gap.until;
  if (history.gap.empty() || needs_contents || history.is_writing || !disk.failure.empty()
      || now - history.asked < missing_contents::answer_patience)
    return;
  auto sources = content_sources(now);
  if (sources.empty())
    return;
  if (std::exchange(history.asked, now) != never)
    ++history.silences;
  send(sources[history.silences % sources.size()], store_config_request{history.gap});
}

void store_state::take_history(store_config_answer& x) {
  if (history.gap.empty() || history.is_writing || x.gap != history.gap)
    return;
  auto left = x.rows.empty() ? config_gap{} : config_gap{x.rows.back().place, x.gap.until};
  history.is_writing = true;
  send_to_writer(write_history{x.gap, std::move(x.rows), left});
}

void store_state::on(const history_written& msg) {
  disk_works();
  if (msg.gap.empty())
    return; // only the gap was written
  note_path(store_path::history_copied);
  history.is_writing = false;
  history.asked = never;
  if (msg.gap == history.gap)
    history.gap = msg.left;
  ask_for_history(context->clock.steady());
}

} // namespace nacre
