#pragma once

#include "actors/node_context.hpp"
#include "actors/runtime/actor_base.hpp"

namespace nacre {

/// State of `service_registry`: supervises the `service` actors.
///
/// It doesn't spawn them: `send_to_service` does that under the lock of the `directory`. Otherwise,
/// a message that takes the detour through this actor could be overtaken by a later one. Services
/// stop by themselves when they are no longer needed.
struct service_registry_state : supervising_state<service_ref> {
  static constexpr const char* name = "service-registry";

  explicit service_registry_state(service_registry_actor::pointer me)
    : supervising_state(me), self(me) {}

  void start(node_context_ptr context);

  void on(const supervise_service& msg);
  void on(const shard_asks_rows& msg);
  void on(const respawn_service& msg);

  static std::string shown(const service_ref& key) { return key->full_name(); }
  std::string summary() const;
  void details(json_writer& out) const;

private:
  void on_down(const caf::down_msg& msg);

  service_registry_actor::pointer self;
  node_context_ptr context;
};

service_registry_actor::behavior_type
service_registry(service_registry_actor::stateful_pointer<service_registry_state> self,
                 node_context_ptr context, start_info_ptr origin);

} // namespace nacre
