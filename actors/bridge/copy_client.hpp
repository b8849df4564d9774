#pragma once

#include <string>

#include "actors/connections/connection_client.hpp"

namespace nacre {

/// Whether `client` owns copies of the link with this name, on any node.
bool is_copy_client(const client_id& client, std::string_view link);

/// Calls `f` with each instance that this link has copied from Nacos, on any node.
void for_each_copy(const node_context& node, std::string_view link,
                   const std::function<void(const service_ref&, const instance&)>& f);

/// The client that owns a link's copies on this node. The rest of the node treats it like the gRPC
/// connection of an application: it replicates what the client publishes, and removes it some time
/// after the node is lost. Outlives a failure of the actor that uses it.
class copy_client {
public:
  /// @param link the name of the link
  copy_client(caf::actor_system& system, node_context_ptr node, const std::string& link);

  /// Whether `client` is that of this link, on any node.
  bool owns(const client_id& client) const { return is_copy_client(client, link_); }
  /// Whether `client` is that of this link on this node.
  bool is_local(const client_id& client) const {
    return connection_ && client.ip.view() == connection_->info.id;
  }

  /// Replaces the copies of a service.
  void publish(const service_ref& service, instance_list copies, ticket_ptr answer);
  void withdraw(const service_ref& service);
  /// Withdraws everything, because there is no such link any more.
  void end();

  /// Connects again if the node had refused it at a limit. @returns whether it is connected
  bool check();

private:
  caf::actor_system& system_;
  const node_context_ptr node_;
  const std::string link_;
  connection_ptr connection_;
};

} // namespace nacre
