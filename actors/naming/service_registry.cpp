#include "actors/naming/service_registry.hpp"

#include "actors/naming/service.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

service_actor spawn_service(caf::actor_system& system, const node_context_ptr& context,
                            const service_ref& key) {
  auto actor = system.spawn(service, context, key, start_info_ptr{});
  caf::anon_send(context->naming.registry.get(), supervise_service{key});
  return actor;
}

void service_registry_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  self->set_down_handler([this](const caf::down_msg& msg) { on_down(msg); });
  // After a restart, there are already services. New ones report to this actor.
  context->naming.directory.for_each(
    [this](const service_ref& key, const service_actor& actor, const service_view_ptr&) {
      children.watch<service_state>(key, actor);
    });
}

void service_registry_state::on(const supervise_service& msg) {
  // The directory already contains the actor: it was locked from the spawn to the insertion.
  if (auto actor = context->naming.directory.find_actor(msg.service->view()))
    children.watch<service_state>(msg.service, actor);
}

void service_registry_state::on_down(const caf::down_msg& msg) {
  respawn_failed<respawn_service>(*this, self, msg, context->runtime);
}

void service_registry_state::on(const respawn_service& msg) {
  auto actor =
    self->system().spawn(service, context, msg.service, children.next_birth(msg.service));
  context->naming.directory.replace_actor(msg.service->view(), actor);
  children.watch<service_state>(msg.service, actor);
}

void service_registry_state::on(const shard_asks_rows& msg) {
  // Services that are spawned later get the clients from the shard itself.
  shard_recovery_started started{msg.attempt, 0};
  context->naming.directory.for_each(
    [&](const service_ref&, const service_actor& actor, const service_view_ptr&) {
      self->send(actor, msg);
      ++started.services;
    });
  self->send(context->naming.shards[msg.shard].get(), started);
}

std::string service_registry_state::summary() const {
  return counted(children.size(), "service") + ", " + counted(children.restarts(), "restart");
}

void service_registry_state::details(json_writer& out) const {
  out.field("services", children.size()).field("restarts", children.restarts());
}

service_registry_actor::behavior_type
service_registry(service_registry_actor::stateful_pointer<service_registry_state> self,
                 node_context_ptr context, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
