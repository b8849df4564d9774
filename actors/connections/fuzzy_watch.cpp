#include "actors/connections/fuzzy_watch.hpp"

#include "protocol/text/counted.hpp"

namespace nacre {

void fuzzy_watch_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  if (!is_restart(origin))
    return;
  context->connections.table.for_each([this](const connection_ptr& x) {
    if (!x->watches)
      return;
    watchers.insert(x->info.id);
    self->send(x->actor.get(), fuzzy_watch_restarted{});
  });
}

void fuzzy_watch_state::on(const watcher_changed& msg) {
  if (msg.watches)
    watchers.insert(msg.connection_id);
  else
    watchers.erase(msg.connection_id);
}

template <class Message>
void fuzzy_watch_state::send_to_watchers(const Message& msg) {
  for (auto& id : watchers)
    if (auto x = context->connections.table.find(id))
      self->send(x->actor.get(), msg);
}

void fuzzy_watch_state::on(const presence_changed& msg) { send_to_watchers(msg); }

void fuzzy_watch_state::on(const config_presence_changed& msg) { send_to_watchers(msg); }

std::string fuzzy_watch_state::summary() const {
  return counted(watchers.size(), "connection") + " with fuzzy watches";
}

void fuzzy_watch_state::details(json_writer& out) const { out.field("watchers", watchers.size()); }

fuzzy_watch_actor::behavior_type
fuzzy_watch(fuzzy_watch_actor::stateful_pointer<fuzzy_watch_state> self, node_context_ptr context,
            start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
