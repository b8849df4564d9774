#include "actors/changes/change_keeper.hpp"

#include "actors/changes/change_rules.hpp"
#include "actors/changes/upload.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

namespace {

std::string why_not_understood(const replicated::needed_level& needed, const cluster_view& view) {
  if (view.common_level(node_level) >= needed.level)
    for (auto& x : view.members())
      if (x.address != view.self() && !x.was_reached)
        return "the version of " + x.address
               + " is unknown, and may be too old for this change. Start that node, or remove it "
                 "from the member lists";
  return std::string(needed.otherwise);
}

} // namespace

void change_keeper_state::start(node_context_ptr ctx) { context = std::move(ctx); }

outcome change_keeper_state::check(propose& msg) const {
  if (!context->store.raft.get())
    return {ec::unavailable, "the store is starting, try again"};
  if (auto needed = replicated::needs_of(msg.what);
      !members_understand(needed.level, context->cluster))
    return {ec::unavailable, why_not_understood(needed, *context->cluster->now())};
  return check_change(*context, msg);
}

void change_keeper_state::on(propose& msg) {
  if (auto checked = check(msg); !checked.ok()) {
    ++refused;
    return complete(msg.answer, std::move(checked));
  }
  ++proposed;
  if (is_long(*context, msg.what))
    // A restarted actor counts from 1 again, so its own id is part of the number.
    return begin_upload(context, context->run_id ^ (std::uint64_t{self->id()} << 32) ^ proposed,
                        std::move(msg));
  self->send(context->store.raft.get(), std::move(msg));
}

std::string change_keeper_state::summary() const {
  return counted(proposed, "change") + " proposed, " + std::to_string(refused) + " refused";
}

void change_keeper_state::details(json_writer& out) const {
  out.field("proposed", proposed).field("refused", refused);
}

change_keeper_actor::behavior_type
change_keeper(change_keeper_actor::stateful_pointer<change_keeper_state> self,
              node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
