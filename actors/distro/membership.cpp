#include "actors/distro/membership.hpp"

#include <algorithm>

#include "actors/cluster/client_loads.hpp"
#include "actors/cluster/member_clocks.hpp"
#include "actors/cluster/shown_state.hpp"
#include "actors/distro/distro_peer.hpp"
#include "logging/logs.hpp"
#include "protocol/text/counted.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

constexpr auto review_interval = pause_detector::tick_interval;

/// After a pause of this length, gRPC clients have probably moved to other nodes.
constexpr milliseconds rejoin_after{5'000};

/// Data is only loaded from peers that have sent something within this time.
constexpr milliseconds heard_lately{1'500};

/// Maximum number of removed records to forget per tick. Limits how long a tick blocks this actor.
constexpr std::size_t swept_at_once = 20'000;

/// The clocks of nodes may differ by less, and all lists are pushed again after a jump.
constexpr milliseconds time_jump{1'000};

/// An election takes less time, and must not move the health checks.
constexpr milliseconds write_patience{3'000};

/// Whether the same connections are lost, or without a running node.
bool same_losses(const std::vector<member>& before, const std::vector<member>& now) {
  return std::ranges::equal(before, now, [](const member& a, const member& b) {
    return a.address == b.address && a.incarnation == b.incarnation
           && (a.state == member_state::down) == (b.state == member_state::down) && a.lost == b.lost
           && a.lost_up_to == b.lost_up_to;
  });
}

/// Whether the same members run, and have a link to this node.
bool same_links(const std::vector<member>& before, const std::vector<member>& now) {
  return std::ranges::equal(before, now, [](const member& a, const member& b) {
    return a.address == b.address && a.link_open == b.link_open && a.dead == b.dead
           && a.seems_stopped() == b.seems_stopped();
  });
}

void log_changes(const cluster_view& before, const cluster_view& now) {
  for (auto& x : now.members())
    if (auto was = before.find(x.address); was && was->state != x.state)
      logs::cluster.log(x.state == member_state::down && !x.left ? spdlog::level::warn
                                                                 : spdlog::level::info,
                        "member-{} {}{}", to_string(x.state), x.address,
                        x.left   ? " (planned stop)"
                        : x.dead ? " (port closed)"
                                 : "");
  if (now.may_judge_clients() && !before.may_judge_clients())
    logs::cluster.info("quorum-reachable");
  if (!now.may_judge_clients() && before.may_judge_clients())
    logs::cluster.warn(
      "quorum-unreachable: no contact with most members; silent clients are not removed");
}

} // namespace

void membership_state::start(node_context_ptr ctx) {
  context = std::move(ctx);
  self->set_down_handler([this](const caf::down_msg& msg) { on_down(msg); });
  self->set_exit_handler([this](const caf::exit_msg& msg) { on_exit(msg); });
  auto& cluster = *context->cluster;
  waiting_since = could_write = context->clock.steady();
  cluster.pauses.start(waiting_since);
  table.emplace(context->options.cluster, cluster.now(), waiting_since);
  // If the previous `membership` actor failed, its `distro_peer` actors are still running.
  for (auto& peer : cluster.peers.all())
    if (auto actor = peer->actor.get())
      children.watch<distro_peer_state>(peer->address, actor);
  members_listed listed;
  auto view = cluster.now();
  for (auto& x : view->members())
    if (!x.listed_as.empty())
      listed.addresses.push_back(x.listed_as);
  on(listed);
  auto& clock = context->clock;
  clock.follow(opinion_of_members(clock.wall(), *cluster.now(), 0, waiting_since), waiting_since);
  schedule_tick();
}

// --- members and their actors ---

void membership_state::on(const members_listed& msg) {
  auto& cluster = *context->cluster;
  auto& addresses = msg.addresses;
  if (!table->list(addresses, context->clock.steady()))
    return logs::cluster.error(
      "not-in-member-list {}: this node continues with the previous list, unless "
      "the other members refuse it",
      cluster.self);
  auto place = std::ranges::find(addresses, cluster.self) - addresses.begin();
  context->clock.common.set_number(static_cast<std::size_t>(place));
  if (context->options.snowflake_worker < 0)
    context->naming.instance_ids.set_worker(snowflake_worker(cluster.self, addresses));
  update_peers();
  for (auto& peer : cluster.peers.all())
    report_removals(*peer);
}

void membership_state::update_peers() {
  review();
  auto& cluster = *context->cluster;
  auto view = cluster.now();
  for (auto& peer : cluster.peers.all()) {
    auto known = view->find(peer->address);
    bool same_place = known && (known->listed_as.empty() || known->listed_as == peer->dial_address);
    if (!same_place)
      remove_peer(peer);
  }
  for (auto& x : view->members())
    if (x.address != cluster.self && !cluster.peers.find(x.address))
      add_peer(x);
}

void membership_state::add_peer(const member& what) {
  auto peer = std::make_shared<cluster_peer>(what.address, what.listed_as);
  logs::cluster.info("member-added {}{}", what.address,
                     what.listed_as.empty() ? ", which is not on this node's member list yet" : "");
  spawn_peer(peer);
  // Add the peer only after its actor exists, because frames may arrive immediately.
  context->cluster->peers.add(peer);
}

void membership_state::remove_peer(const cluster_peer_ptr& peer) {
  logs::cluster.info("member-removed {}", peer->address);
  context->cluster->peers.remove(peer->address);
  auto actor = peer->actor.get();
  children.forget(peer->address);
  self->send_exit(actor, caf::exit_reason::user_shutdown);
}

void membership_state::spawn_peer(const cluster_peer_ptr& peer) {
  auto actor = self->system().spawn(distro_peer, context, peer, children.next_birth(peer->address));
  peer->actor.set(actor);
  children.watch<distro_peer_state>(peer->address, actor);
}

void membership_state::on_down(const caf::down_msg& msg) {
  respawn_failed<respawn_peer>(*this, self, msg, context->runtime);
}

void membership_state::on(const respawn_peer& msg) {
  auto peer = context->cluster->peers.find(msg.address);
  if (!peer)
    return;
  spawn_peer(peer);
  if (loading_from == msg.address)
    stop_loading();
}

void membership_state::on_exit(const caf::exit_msg& msg) {
  for (auto& peer : context->cluster->peers.all())
    self->send_exit(peer->actor.get(), caf::exit_reason::user_shutdown);
  self->quit(msg.reason);
}

// --- news about peers ---

void membership_state::on(const peer_heard& msg) {
  table->apply(msg);
  review();
}

void membership_state::on(const peer_left& msg) {
  table->apply(msg);
  review();
}

void membership_state::on(const drain_reported& msg) {
  table->apply(msg);
  review();
}

void membership_state::on(const condition_reported& msg) {
  table->apply(msg, context->clock.steady());
  review();
  follow_clocks();
}

void membership_state::on(const link_changed& msg) {
  table->apply(msg, context->clock.steady());
  review();
}

void membership_state::on(const peer_introduced& msg) {
  table->apply(msg, context->clock.steady());
  update_peers();
  auto peer = context->cluster->peers.find(msg.name);
  if (!peer)
    return;
  if (msg.back) {
    peer->accepted.set(msg.back);
    self->send(peer->actor.get(), accepted_link_changed{});
  }
  report_removals(*peer);
}

void membership_state::on(const removals_reported& msg) {
  auto sender = context->cluster->now()->find(msg.peer);
  if (!sender || sender->listed_as.empty())
    return;
  table->apply(msg, context->clock.steady());
  update_peers();
}

/// Members that never had the removed ones on their lists would otherwise let them join again.
void membership_state::report_removals(cluster_peer& to) const {
  auto view = context->cluster->now();
  if (!view->find(to.address) || view->removed().empty())
    return;
  removed_members message;
  for (auto& x : view->removed())
    message.addresses.push_back(x.address);
  context->cluster->send(to, std::move(message));
}

void membership_state::on(const outbid_incarnation& msg) {
  table->apply(msg);
  review();
}

void membership_state::schedule_tick() {
  auto now = context->clock.steady();
  self->delayed_send(self, context->next_tick(now, review_interval) - now, caf::tick_atom_v);
}

void membership_state::on(const caf::tick_atom&) {
  schedule_tick();
  auto& cluster = *context->cluster;
  auto now = context->clock.steady();
  auto was_paused = cluster.pauses.tick(now);
  if (was_paused > pause_detector::standstill) {
    logs::cluster.warn("process-paused for {} ms: waiting for new heartbeats from the other nodes",
                       was_paused.count());
    table->forgive_silence(was_paused, now);
    if (was_paused > rejoin_after)
      rejoin();
  }
  check_writes(now);
  update_peers(); // a node that joined without being listed may have stopped
  follow_clocks();
  check_refusals();
  load_if_needed();
  cluster.replicas.sweep(now - context->options.cluster.tombstone_term, swept_at_once);
  if (cluster.serves())
    records.step(*context, review_interval);
}

void membership_state::follow_clocks() {
  auto& clock = context->clock;
  auto view = context->cluster->now();
  auto now = clock.steady();
  auto group = context->store.view.get();
  clock.follow(opinion_of_members(clock.wall(), *view, group ? group->voter_count : 0, now), now);
  follow_members(clock, *view, table->own.loaded);
  milliseconds offset(to_ms(context->next_ref_time()) - to_ms(context->clock.steady()));
  if (offset - std::exchange(time_offset, offset) < time_jump)
    return;
  context->naming.directory.for_each(
    [this](const service_ref&, const service_actor& actor, const service_view_ptr&) {
      self->send(actor, time_jumped{});
    });
}

void membership_state::check_writes(steady_time now) {
  if (can_write(*context) && reaches_leader(*context))
    could_write = now;
  table->own.writes_fail =
    now - could_write > context->options.cluster.outlasting_election(write_patience);
}

void membership_state::review() {
  auto& cluster = *context->cluster;
  auto before = cluster.now();
  table->has_invalid_certificate =
    context->connections.cluster_port.certificate.is_invalid(to_ms(context->clock.wall()) / 1'000);
  auto next = table->view(context->clock.steady());
  if (next == before)
    return;
  log_changes(*before, *next);
  cluster.view.set(next);
  bool losses = !same_losses(before->members(), next->members())
                || !same_losses(before->removed(), next->removed())
                || before->own().awaits_clients != next->own().awaits_clients
                || before->own().is_lasting_minority != next->own().is_lasting_minority;
  notify_others({next->ring_number() != before->ring_number(), losses,
                 next->checkers().ring() != before->checkers().ring()});
  auto wake_if = [this](bool is_concerned, const auto& cell) {
    if (auto actor = cell.get(); actor && is_concerned)
      self->send(actor, cluster_changed{});
  };
  wake_if(!same_links(before->members(), next->members()), context->store.raft);
  wake_if(next->reunited() != before->reunited(), cluster.beat_relay);
  wake_if(next->serves() != before->serves(), context->work.root);
}

void membership_state::notify_others(const cluster_changed& what) {
  if (!what.responsibility_changed && !what.losses && !what.checkers_changed)
    return;
  for (auto& shard : context->naming.shards)
    if (auto actor = shard.get())
      self->send(actor, what);
  if (auto actor = context->naming.health_check.get())
    self->send(actor, what);
}

// --- loading ---

void membership_state::rejoin() {
  if (context->cluster->peers.all().empty())
    return;
  table->own.rejoining = true;
  load_position = 0;
  stop_loading();
  review();
}

void membership_state::stop_loading() {
  loading_from.clear();
  waiting_since = context->clock.steady();
}

void membership_state::load_if_needed() {
  auto& cluster = *context->cluster;
  auto view = cluster.now();
  if (view->serves() || !loading_from.empty())
    return;
  auto now = context->clock.steady();
  for (auto& x : view->members()) {
    auto peer = cluster.peers.find(x.address);
    if (!peer || !x.link_open || !x.loaded || x.left
        || now - x.last_heard.value_or(never) >= heard_lately)
      continue;
    loading_from = x.address;
    return self->send(peer->load.get(), begin_load{load_position});
  }
  if (now - waiting_since < load_patience())
    return;
  auto is_untried = [&](const member& x) {
    return x.address != cluster.self && !x.link_open && x.link_failure.empty();
  };
  if (std::ranges::any_of(view->members(), is_untried)) {
    // The lookup of its name takes long. Afterwards, it needs a moment to report its data.
    waiting_since = now - load_patience() + heard_lately;
    return;
  }
  auto other = view->awaited();
  if (!other)
    return become_loaded("as no member with data responds");
  if (std::exchange(awaited, other->address) != other->address)
    logs::cluster.error("node-not-ready: {}", view->problem());
}

/// How long to look for a member with data before starting alone. Longer at the start of a node
/// that had members, because after a complete shutdown they may start one after the other.
milliseconds membership_state::load_patience() const {
  auto& opts = context->options.cluster;
  auto view = context->cluster->now();
  auto& members = view->members();
  bool all_answer =
    std::ranges::all_of(members, [](const member& x) { return x.state == member_state::up; });
  return !table->own.loaded && context->cluster->had_members && !all_answer
           ? std::max(opts.load_patience, opts.rejoin_patience)
           : opts.load_patience;
}

void membership_state::check_refusals() {
  auto& own = table->own;
  if (!own.loaded)
    return; // it does not serve yet
  bool is_refused = context->cluster->now()->is_refused();
  if (is_refused == own.shut_out)
    return;
  own.shut_out = is_refused;
  if (!is_refused) {
    logs::cluster.info("node-accepted-again: loading the cluster's data");
    return rejoin();
  }
  review();
  logs::cluster.error("node-refused: {}. It rejects requests, and its clients move to other nodes",
                      context->cluster->now()->problem());
  for (auto& x : context->connections.table.all())
    self->send(x->actor.get(), reset_connection{});
}

void membership_state::on(const load_ended& msg) {
  if (msg.peer != loading_from)
    return;
  stop_loading();
  if (msg.next_bucket)
    load_position = *msg.next_bucket;
  if (msg.complete)
    become_loaded("from " + msg.peer);
}

void membership_state::become_loaded(std::string_view how) {
  logs::cluster.info("cluster-loaded: {} records {}", context->cluster->replicas.alive(), how);
  table->own.loaded = true;
  table->own.rejoining = false;
  awaited.clear();
  follow_clocks();
  review();
  notify_others({true, true, true});
  // Peers drop changes until their link opens, and the snapshot may be older than that.
  for (auto& peer : context->cluster->peers.all())
    if (peer->open())
      self->send(peer->verify.get(), start_comparison{});
}

caf::result<left_cluster> membership_state::on(const leave_cluster&) {
  table->own.leaving = true;
  review();
  auto& cluster = *context->cluster;
  for (auto& peer : cluster.peers.all())
    cluster.send(*peer, farewell{});
  return left_cluster{};
}

// --- status ---

std::string membership_state::summary() const {
  auto view = context->cluster->now();
  auto& members = view->members();
  auto up = std::ranges::count_if(members, [](auto& x) { return x.state == member_state::up; });
  return std::to_string(up) + " of " + counted(members.size(), "member") + " up, "
         + (view->serves() ? "loaded" : "loading");
}

void membership_state::details(json_writer& out) const {
  auto view = context->cluster->now();
  out.key("members").begin_array();
  for (auto& x : view->members())
    out.begin_object()
      .field("address", x.address)
      .field("state", shown_state(*context, x))
      .field("dead", x.dead)
      .field("incarnation", x.incarnation)
      .end_object();
  out.end_array().field("ringNumber", view->ring_number());
}

membership_actor::behavior_type
membership(membership_actor::stateful_pointer<membership_state> self, node_context_ptr context,
           start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context));
}

} // namespace nacre
