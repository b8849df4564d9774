#include "actors/node/actor_row.hpp"

#include "actors/node/restart_rules.hpp"

namespace nacre {

void actor_row::set_silent(condition x, std::optional<message_meter::running_handler> handler) {
  state = x;
  stuck = handler;
  if (x != condition::unresponsive)
    summary = "waiting for its restart";
  else if (stuck)
    summary = "no response: stuck on " + stuck->type->name() + " for "
              + std::to_string(to_ms(stuck->lasts) / 1'000) + " s";
  else
    summary = "no response: waiting for a thread, or busy with earlier messages";
}

int actor_row::urgency(steady_time now) const {
  if (stuck)
    return 4;
  if (state != condition::running)
    return state == condition::restarting ? 3 : 2;
  return now - last_failure_at < failure_shown_for ? 1 : 0;
}

void actor_row::write(json_writer& out, const node_clock& clock, bool shows_exceptions) const {
  constexpr std::string_view states[] = {"running", "unresponsive", "restarting", "ended"};
  bool is_hidden = !shows_exceptions && last_failure.starts_with(exception_prefix);
  out.begin_object()
    .field("id", id)
    .field("kind", kind)
    .field("key", key)
    .field("parent", parent)
    .field("summary", summary)
    .field("mailboxLength", mailbox_length)
    .field("messagesHandled", messages_handled)
    .field("restarts", restarts)
    .field("lastFailure", is_hidden ? exception_prefix : last_failure)
    .key("lastFailureAt");
  if (last_failure_at == never)
    out.null();
  else
    out.integer(to_ms(clock.wall(last_failure_at)));
  out.field("ageMs", age_ms).field("state", states[static_cast<std::size_t>(state)]);
  out.field("restartable", can_restart(kind));
  if (stuck)
    out.key("stuck")
      .begin_object()
      .field("message", stuck->type->name())
      .field("forMs", to_ms(stuck->lasts))
      .end_object();
  if (!details.empty())
    out.key("details").raw(details);
  out.end_object();
}

} // namespace nacre
