#include "actors/naming/commands.hpp"

namespace nacre::naming {

using replicated::name_of;

void register_instance(const node_context& node, service_ref service, instance what,
                       change_cause cause, ticket_ptr answer, std::string if_version) {
  if (!what.ephemeral)
    return send_change(node, {.what = replicated::put_instance{name_of(*service), std::move(what)},
                              .by = cause.by.str(),
                              .answer = std::move(answer),
                              .if_version = std::move(if_version)});
  client_id client{what.ip, what.port, client_kind::ephemeral};
  auto shard = node.shard(client);
  caf::anon_send(shard,
                 nacre::register_instance{std::move(service), std::move(client), std::move(what),
                                          std::move(cause), std::move(answer)});
}

void deregister_instance(const node_context& node, service_ref service, const instance& what,
                         change_cause cause, ticket_ptr answer, std::string if_version) {
  if (!what.ephemeral)
    return send_change(
      node, {.what = replicated::remove_instance{name_of(*service), what.ip.str(), what.port},
             .by = cause.by.str(),
             .answer = std::move(answer),
             .if_version = std::move(if_version)});
  client_id client{what.ip, what.port, client_kind::ephemeral};
  auto shard = node.shard(client);
  caf::anon_send(shard, nacre::deregister_instance{std::move(service), std::move(client),
                                                   std::move(cause), std::move(answer)});
}

void subscribe(const node_context& node, const service_key_view& service, client_id client,
               std::string_view clusters, subscriber_info info, list_id answered) {
  if (auto view = node.naming.directory.find(service))
    if (auto known = view->subscribers.find(client); known && (*known)->wants(clusters)) {
      auto now = node.clock.steady();
      (*known)->lease->renewed = now;
      (*known)->confirm(clusters, answered, now);
      return;
    }
  auto shard = node.shard(client);
  caf::anon_send(shard, subscribe_client{make_service_ref(service), std::move(client),
                                         std::string(clusters), std::move(info.app),
                                         std::move(info.agent), answered.digest});
}

} // namespace nacre::naming
