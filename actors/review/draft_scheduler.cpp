#include "actors/review/draft_scheduler.hpp"

#include <algorithm>
#include <utility>

#include "actors/base/joined_tickets.hpp"
#include "actors/base/wall_deadline.hpp"
#include "actors/review/record_draft.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

/// After this time, the `store` has answered a proposal.
constexpr milliseconds due_draft_patience{4'000};

} // namespace

void draft_scheduler_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  await_next_draft();
}

void draft_scheduler_state::await_next_draft() {
  auto state = context->configs.reviews.get();
  auto next = steady_time::max();
  for (auto& [id, draft] : state->drafts)
    if (draft->at == config_draft::stage::scheduled)
      next = std::min(next, next_look_at(draft->publish_ms, context->clock));
  if (next != steady_time::max())
    timer.set(self, next, context->clock.steady());
}

void draft_scheduler_state::on(const schedule_changed&) { await_next_draft(); }

void draft_scheduler_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  await_next_draft();
  auto now = context->clock.steady();
  std::erase_if(proposed, [&](auto& x) { return now - x.second >= due_draft_patience; });
  if (auto group = context->store.view.get();
      !group || !group->leads_here || context->clock.awaits_others())
    return;
  auto now_ms = to_ms(context->clock.surely_reached());
  auto state = context->configs.reviews.get();
  for (auto& [id, draft] : state->drafts) {
    if (draft->at != config_draft::stage::scheduled || draft->publish_ms > now_ms
        || !proposed.try_emplace(id, now).second)
      continue;
    auto answer = ticket_for([node = context, number = id](const outcome& done) {
      if (done.ok())
        record_draft(*node, number, node->own_ip);
    });
    send_change(*context,
                {replicated::change_review{reviews::publish_due{id}}, {}, std::move(answer)});
  }
}

// --- status ---

std::size_t draft_scheduler_state::scheduled_drafts() const {
  auto state = context->configs.reviews.get();
  return static_cast<std::size_t>(std::ranges::count_if(
    state->drafts, [](auto& x) { return x.second->at == config_draft::stage::scheduled; }));
}

std::string draft_scheduler_state::summary() const {
  return counted(scheduled_drafts(), "draft") + " scheduled";
}

void draft_scheduler_state::details(json_writer& out) const {
  out.field("scheduledDrafts", scheduled_drafts());
}

draft_scheduler_actor::behavior_type
draft_scheduler(draft_scheduler_actor::stateful_pointer<draft_scheduler_state> self,
                node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
