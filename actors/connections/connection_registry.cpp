#include "actors/connections/connection_registry.hpp"

#include "actors/connections/connection_client.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

void connection_registry_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  self->set_down_handler([this](const caf::down_msg& msg) { on_down(msg); });
  // New connections report to this actor. After a restart, it finds the existing ones in the table.
  for (auto& x : context->connections.table.with_moved())
    watch(x);
}

void connection_registry_state::watch(const connection_ptr& x) {
  if (auto actor = x->actor.get())
    children.watch<connection_client_state>(x->info.id, actor);
}

void connection_registry_state::on(const supervise_connection& msg) {
  if (auto x = context->connections.table.find(msg.connection_id))
    watch(x);
}

void connection_registry_state::on_down(const caf::down_msg& msg) {
  respawn_failed<respawn_connection>(*this, self, msg, context->runtime);
}

void connection_registry_state::on(const respawn_connection& msg) {
  auto x = context->connections.table.find(msg.connection_id);
  if (!x)
    return children.forget(msg.connection_id); // the connection has ended
  x->actor.set(
    self->system().spawn(connection_client, context, x, children.next_birth(msg.connection_id)));
  watch(x);
}

std::string connection_registry_state::summary() const {
  return counted(children.size(), "connection") + ", " + counted(children.restarts(), "restart");
}

void connection_registry_state::details(json_writer& out) const {
  out.field("connections", children.size()).field("restarts", children.restarts());
}

connection_registry_actor::behavior_type
connection_registry(connection_registry_actor::stateful_pointer<connection_registry_state> self,
                    node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
