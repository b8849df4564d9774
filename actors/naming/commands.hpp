#pragma once

#include <string>
#include <string_view>

#include "actors/node_context.hpp"

/// Requests from the HTTP and gRPC servers to `naming/`. These functions know which actor handles
/// a request. They can be called on any thread, and complete the ticket later.
namespace nacre::naming {

/// Registers or updates an instance. Its address identifies the client.
/// @param if_version as in `propose`, for a persistent instance
void register_instance(const node_context& node, service_ref service, instance what,
                       change_cause cause, ticket_ptr answer, std::string if_version = {});

/// Removes the instance with the address of `what`.
void deregister_instance(const node_context& node, service_ref service, const instance& what,
                         change_cause cause, ticket_ptr answer, std::string if_version = {});

/// Renews the lease of a client after a heartbeat.
/// @param later creates the ticket from the result. Called only if the instance was unhealthy, so
/// that an actor has to change it
/// @returns `renewed` if everything is done, `unhealthy` if the ticket will be completed, `unknown`
/// if there is no lease
template <class MakeTicket>
renewal_result beat(const node_context& node, const hashed_service_key& service,
                    const client_id& client, MakeTicket later) {
  auto result = node.naming.leases.renew(service, client.ip, client.port, node.clock.steady());
  if (result.state == renewal::unhealthy)
    caf::anon_send(
      node.shard(client),
      revive_instance{node.naming.directory.shared_key(service.view), client, later(result)});
  return result;
}

/// A subscriber, as operators see it.
struct subscriber_info {
  std::string app;
  std::string agent;
};

/// Subscribes an ip:port client. Renewing a known subscription needs no message.
/// @param answered the list that the client gets in the response
void subscribe(const node_context& node, const service_key_view& service, client_id client,
               std::string_view clusters, subscriber_info info, list_id answered = {});

} // namespace nacre::naming
