#include "actors/cluster/cluster_context.hpp"

#include <algorithm>

#include "actors/node_context.hpp"

namespace nacre {

namespace {

cluster_view_ptr first_view(const std::string& self, std::int64_t incarnation,
                            const std::vector<std::string>& addresses) {
  std::vector<member> members;
  for (auto& address : addresses) {
    auto& x = members.emplace_back(member{address});
    x.state = address == self ? member_state::up : member_state::suspicious;
    x.listed_as = address;
  }
  return std::make_shared<const cluster_view>(self, own_state{incarnation}, std::move(members));
}

/// Includes the clients of other members, which need this node for a majority, and clients that
/// have not returned since a restart.
bool has_clients(const node_context& node) {
  auto earlier = node.warm_up.remembered.get();
  return node.cluster->replicas.alive() > 0 || node.connections.table.size() > 0
         || node.configs.polls.load() > 0 || (earlier && !earlier->empty())
         || std::ranges::any_of(node.cluster->peers.all(),
                                [](auto& x) { return x->clients.count > 0; });
}

} // namespace

cluster_context::cluster_context(std::string own_address, std::int64_t incarnation,
                                 const std::vector<std::string>& members)
  : self(std::move(own_address)) {
  view.set(first_view(self, incarnation, members));
}

connection_owner_ptr cluster_context::owner(const std::string& node, std::int64_t incarnation) {
  std::lock_guard guard(owners_lock_);
  auto& last = owners_[node];
  if (!last || last->incarnation != incarnation)
    last = std::make_shared<const connection_owner>(connection_owner{node, incarnation});
  return last;
}

void cluster_context::assume_level(wire_level level) {
  auto before = assumed_level_.load();
  while (before < level && !assumed_level_.compare_exchange_weak(before, level)) {
  }
}

std::string_view silent_because(const cluster_context& cluster, const cluster_peer& peer,
                                std::optional<wire_level> level) {
  if (!peer.open())
    return "not connected";
  if (!level)
    return "";
  auto view = cluster.now();
  auto known = view->find(peer.address);
  return known && known->level >= *level ? "" : "older release";
}

bool receive_frame(const node_context& node, const std::string& from, std::string frame) {
  if (auto peer = node.cluster->peers.find(from)) {
    caf::anon_send(peer->actor.get(), peer_frame{std::move(frame)});
    return true;
  }
  // The peer has just joined, and its actor does not exist yet. It will repeat what gets lost here.
  return !node.cluster->now()->was_removed(from);
}

closed_group closed_group_of(const node_context& node) {
  if (!node.options.access.enabled)
    return std::nullopt;
  auto store = node.store.view.get();
  if (!store || !store->has_data.has_value())
    return unread_group;
  // A node that was only started alone once must not stop a cluster that it is added to.
  return store->voter_count > 1 ? store->group : store->has_admin ? lone_group : 0;
}

join_verdict may_join(const node_context& node, const peer_info& peer) {
  if (peer.closed && node.options.access.is_unset) {
    auto store = node.store.view.get();
    if (!store || !store->has_data.has_value())
      return join_verdict::not_now;
    if (!*store->has_data && peer.closed == unread_group)
      return join_verdict::not_now;
    // With data and no other voter, this node may belong to the peer's group.
    if (peer.closed == lone_group
        && (*store->has_data ? store->voter_count > 1 : has_clients(node)))
      return join_verdict::peer_needs_logins;
    bool is_outside = store->group == 0 || (peer.closed != 0U && peer.closed != store->group);
    if (!*store->has_data && is_outside)
      node.cluster->closed_peer.set(peer.address);
  }
  return node.cluster->closed_peer.get().empty() ? join_verdict::yes : join_verdict::not_now;
}

link_handlers handlers_of(std::shared_ptr<const node_context> node) {
  link_handlers x;
  x.run_id = node->run_id;
  x.own_group = [node] { return closed_group_of(*node); };
  x.may_use = [node](const peer_info& peer) { return may_join(*node, peer); };
  x.admits = [node](const std::string& address) {
    return !node->cluster->now()->was_removed(address);
  };
  x.on_accepted = [node](const peer_info& peer, std::shared_ptr<peer_link> back) {
    caf::anon_send(
      node->cluster->membership.get(),
      peer_introduced{peer.address, peer.address, peer.level, std::move(back), peer.release});
  };
  x.on_frame = [node](const std::string& from, std::string frame) {
    return receive_frame(*node, from, std::move(frame));
  };
  x.on_refused = [node](const std::string& claimed, const std::string& ip, std::string_view why,
                        link_refusal_kind kind) {
    node->cluster->refusals.add({claimed, ip, std::string(why), kind, node->clock.steady()});
  };
  return x;
}

} // namespace nacre
