#include "actors/bridge/copy_client.hpp"

namespace nacre {

namespace {

/// Answers liveness checks. There is nobody to send other messages to.
class local_link final : public connection_link {
public:
  explicit local_link(const node_context_ptr& node) : node_(node) {}

  bool send(server_request) override {
    auto x = of.lock();
    auto node = node_.lock();
    if (x && node)
      x->active = node->clock.steady();
    return true;
  }
  void close(std::string_view) override {}

  /// Set before the link is used.
  std::weak_ptr<connection> of;

private:
  /// Weak, because the node owns the connections.
  const std::weak_ptr<node_context> node_;
};

} // namespace

bool is_copy_client(const client_id& client, std::string_view link) {
  if (!client.is_bridge())
    return false;
  auto name = client.ip.view().substr(bridge_prefix.size());
  return name.substr(0, name.find(':')) == link;
}

void for_each_copy(const node_context& node, std::string_view link,
                   const std::function<void(const service_ref&, const instance&)>& f) {
  for (auto& view : node.naming.directory.listed_views())
    view->publications.for_each([&](const publication_ptr& x) {
      if (is_copy_client(x->lease->client, link))
        for (auto& one : x->instances)
          f(view->key, one);
    });
}

copy_client::copy_client(caf::actor_system& system, node_context_ptr node, const std::string& link)
  : system_(system), node_(std::move(node)), link_(link) {
  check();
}

bool copy_client::check() {
  if (connection_ && !connection_->ended)
    return true;
  connection_info info;
  info.id = std::string(bridge_prefix) + link_ + ':' + std::to_string(node_->run_id);
  connection_ = node_->connections.table.find(info.id);
  if (connection_ && !connection_->ended)
    return true; // from an actor that has failed
  info.client_ip = info.remote_ip = node_->own_ip;
  info.remote_address = "bridge " + link_;
  info.client_version = "nacre-bridge";
  info.app = link_;
  info.connected_at = node_->clock.wall();
  auto link = std::make_shared<local_link>(node_);
  connection_ = std::make_shared<connection>(std::move(info), link, node_->clock.steady());
  link->of = connection_;
  if (open_connection(system_, node_, connection_) != connection_table::admission::admitted)
    connection_ = nullptr;
  return connection_ != nullptr;
}

void copy_client::publish(const service_ref& service, instance_list copies, ticket_ptr answer) {
  if (check())
    caf::anon_send(
      connection_->actor.get(),
      publish_instances{service, std::move(copies), std::move(answer), user_of_bridge(link_)});
}

void copy_client::withdraw(const service_ref& service) {
  if (connection_)
    caf::anon_send(connection_->actor.get(),
                   withdraw_instances{service, nullptr, user_of_bridge(link_)});
}

void copy_client::end() {
  if (connection_)
    end_connection(connection_, change_reason::request);
}

} // namespace nacre
