// The history of configurations is not in snapshots either. After a snapshot, this node copies it
// from another one, once it has the current contents.
#include "actors/store/config_archive.hpp"
#include "actors/store/store.hpp"
#include "actors/store/store_rules.hpp"
#include "logging/logs.hpp"

namespace nacre {

namespace {

constexpr milliseconds trim_interval{600'000};

/// A source sends the oldest rows of a request first. Going back needs the newest changes.
constexpr std::uint64_t changes_per_part = 1'000;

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
  history.part = {};
  send_to_writer(write_history{{}, {}, history.gap});
}

void store_state::ask_for_history(steady_time now) {
  // Another member may give up first, and then looks complete.
  if (!history.gap.empty() && members && members->listed().size() > 1)
    history.is_partial = history.is_partial || members->all_lack_history(now);
  bool needs_contents = configs.is_loading || state.configs().last_number < history.gap.until;
  if (history.gap.empty() || needs_contents || history.is_writing || !disk.failure.empty()
      || (history.asked != never && !is_unanswered(history.source, history.asked, now)))
    return;
  auto sources = content_sources(now);
  if (sources.empty())
    return;
  if (std::exchange(history.asked, now) != never)
    ++history.silences;
  if (history.part.empty()) {
    auto& gap = history.gap;
    bool is_long = gap.until > config_archive::first_in(gap) + changes_per_part;
    history.older = is_long ? config_gap{gap.after, gap.until - changes_per_part} : config_gap{};
    history.part =
      is_long ? config_gap{config_archive::end_of(history.older.until), gap.until} : gap;
  }
  history.source = sources[history.silences % sources.size()];
  send(history.source, store_config_request{history.part});
}

void store_state::take_history(store_config_answer& x) {
  if (history.gap.empty() || history.part.empty() || history.is_writing || x.gap != history.part)
    return;
  history.part = x.rows.empty() ? config_gap{} : config_gap{x.rows.back().place, x.gap.until};
  auto left = history.part.empty()    ? history.older
              : history.older.empty() ? history.part
                                      : history.gap;
  history.is_writing = true;
  send_to_writer(write_history{history.gap, std::move(x.rows), left});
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
  if (!history.gap.empty())
    return ask_for_history(context->clock.steady());
  if (std::exchange(history.is_partial, false))
    logs::store.error("history-lost: no member has the complete history of configurations, so this "
                      "node stops asking for it");
  else
    logs::store.info("history-copied");
}

} // namespace nacre
