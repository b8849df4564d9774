#include "actors/cluster/cluster_context.hpp"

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

void cluster_context::send_marker(cluster_peer& to, steady_time now) const {
  if (auto number = to.deliveries.next_marker(now))
    send(to, record_batch{.number = *number, .records = {}});
}

bool cluster_context::has_arrived(cluster_peer& to, steady_time sent, steady_time now) const {
  if (to.deliveries.arrived() >= sent)
    return true;
  send_marker(to, now);
  return false;
}

bool cluster_context::has_answered(cluster_peer& to, steady_time asked, steady_time now) const {
  if (to.deliveries.answered() >= asked)
    return true;
  send_marker(to, now);
  return false;
}

bool cluster_context::is_lost(cluster_peer& to, steady_time asked, milliseconds timeout,
                              steady_time now) const {
  return now - asked >= timeout
         && (!to.open() || now - to.heard.load() >= timeout || has_answered(to, asked, now));
}

void cluster_context::note_batch(std::size_t bytes, steady_time now) {
  constexpr std::size_t long_bytes = std::size_t{64} * 1024;
  if (bytes >= long_bytes)
    long_batch_at_ = now;
}

bool cluster_context::has_backlog(steady_time now) const {
  constexpr milliseconds batch_gap_max{3'000}; // on a slow link
  return now - long_batch_at_.load() < batch_gap_max;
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

link_handlers handlers_of(std::shared_ptr<const node_context> node) {
  link_handlers x;
  x.run_id = node->run_id;
  x.admits = [node](const std::string& address) {
    return !node->cluster->now()->was_removed(address);
  };
  x.on_accepted = [node](const peer_info& peer, std::shared_ptr<peer_link> back) {
    caf::anon_send(
      node->cluster->membership.get(),
      peer_introduced{peer.address, peer.address, peer.level, std::move(back), peer.release});
  };
  x.on_closed = [node](const std::string& address) {
    if (auto peer = node->cluster->peers.find(address))
      caf::anon_send(peer->actor.get(), accepted_link_changed{});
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
