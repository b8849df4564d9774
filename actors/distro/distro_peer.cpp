#include "actors/distro/distro_peer.hpp"

#include "actors/cluster/client_loads.hpp"
#include "actors/cluster/cluster_report.hpp"
#include "actors/cluster/member_clocks.hpp"
#include "actors/cluster/replication.hpp"
#include "actors/distro/beat_relay.hpp"
#include "actors/distro/distro_load.hpp"
#include "actors/distro/distro_sync.hpp"
#include "actors/distro/distro_verify.hpp"
#include "actors/surveys/difference_survey.hpp"
#include "actors/surveys/history_survey.hpp"
#include "actors/surveys/read_survey.hpp"
#include "actors/surveys/service_survey.hpp"
#include "actors/surveys/subscriber_survey.hpp"
#include "logging/logs.hpp"
#include "protocol/model/member_list.hpp"
#include "protocol/text/counted.hpp"
#include "protocol/wire/cluster_codec.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// How long to wait before a peer is dialled again. Doubles with each failure.
constexpr milliseconds dial_min{100};
constexpr milliseconds dial_max{500};

/// If the wait is at least this long, a frame from the peer ends it.
constexpr milliseconds dial_early_from{400};

/// Longest plausible time until a heartbeat is read, pauses included. The rest of a larger
/// difference is a common time that the peer has not taken over yet.
constexpr milliseconds flight_max{30'000};

/// Minimum interval between notifications to `membership` about frames other than heartbeats.
constexpr milliseconds heard_interval{200};

/// How often to look at unanswered questions. Also the margin for a late heartbeat.
constexpr auto link_check_interval = 250ms;

/// Maximum number of unanswered questions. Further ones are not sent.
constexpr std::size_t questions_max = 64;

/// Forwards the events of a link to the actor of the peer.
class link_events final : public peer_listener {
public:
  link_events(distro_peer_actor owner, std::uint64_t dial, const node_context_ptr& node,
              std::string address)
    : owner_(caf::actor_cast<caf::weak_actor_ptr>(owner)),
      dial_(dial),
      node_(node),
      address_(std::move(address)) {}

  /// Two entries that lead to one node count as one member, so a wrong answer of a name server
  /// would shrink the group.
  bool expects(const std::string& name) const override {
    auto node = node_.lock();
    auto view = node ? node->cluster->now() : nullptr;
    auto* other = view ? view->find(name) : nullptr;
    return !other || other->listed_as.empty() || !are_different_hosts(other->listed_as, address_);
  }

  void on_open(const peer_info& peer) override {
    tell(link_opened{dial_, peer.address, peer.level, peer.release, peer.ip});
  }
  void on_frame(std::string frame) override { tell(peer_frame{std::move(frame)}); }
  void on_closed(link_end end, const std::string& why) override {
    tell(link_closed{dial_, end, why});
  }

private:
  template <class Message>
  void tell(Message x) {
    if (auto owner = caf::actor_cast<distro_peer_actor>(owner_))
      caf::anon_send(owner, std::move(x));
  }

  caf::weak_actor_ptr owner_;
  const std::uint64_t dial_;
  const std::weak_ptr<node_context> node_;
  const std::string address_;
};

} // namespace

void distro_peer_state::start(node_context_ptr ctx, cluster_peer_ptr other) {
  context = std::move(ctx);
  peer = std::move(other);
  self->set_down_handler([this](const caf::down_msg& msg) { on_down(msg); });
  self->set_exit_handler([this](const caf::exit_msg& msg) {
    peer->set_link(nullptr);
    if (dialled)
      dialled->close();
    end_children();
    self->quit(msg.reason);
  });
  auto view = context->cluster->now();
  if (auto known = view->find(peer->address))
    last_heard = known->last_heard;
  // If the previous actor failed, stop its children and its link, which reports to that actor.
  end_children();
  peer->set_link(nullptr);
  notify_membership(link_changed{peer->address, false});
  for (std::size_t i = 0; i < children_count; ++i)
    spawn_child(i);
  dial();
  choose_link();
}

template <class Message>
void distro_peer_state::notify_membership(Message msg) {
  self->send(context->cluster->membership.get(), std::move(msg));
}

void distro_peer_state::end_children() {
  auto end = [this](auto actor) {
    if (actor)
      self->send_exit(actor, caf::exit_reason::user_shutdown);
  };
  end(peer->sync.get());
  end(peer->verify.get());
  end(peer->load.get());
}

void distro_peer_state::spawn_child(std::size_t kind) {
  auto born = children.next_birth(kind);
  auto& system = self->system();
  auto put = [&]<class State>(std::type_identity<State>, auto& cell, auto actor) {
    cell.set(actor);
    children.watch<State>(kind, actor);
  };
  if (kind == sync)
    put(std::type_identity<distro_sync_state>(), peer->sync,
        system.spawn(distro_sync, context, peer, born));
  else if (kind == verify)
    put(std::type_identity<distro_verify_state>(), peer->verify,
        system.spawn(distro_verify, context, peer, born));
  else
    put(std::type_identity<distro_load_state>(), peer->load,
        system.spawn(distro_load, context, peer, born));
}

void distro_peer_state::on_down(const caf::down_msg& msg) {
  respawn_failed<respawn_child>(*this, self, msg, context->runtime);
}

void distro_peer_state::on(const respawn_child& msg) {
  spawn_child(msg.child);
  // The next comparison finds what a failed `distro_sync` had not sent. A load has to start again.
  if (msg.child == load)
    notify_membership(load_ended{peer->address, false, std::nullopt});
}

// --- the link ---

void distro_peer_state::dial() {
  waits_to_dial = false;
  auto owner = caf::actor_cast<distro_peer_actor>(self);
  auto events = std::make_shared<link_events>(owner, ++dials, context, peer->dial_address);
  dialled = context->cluster->network->dial(peer->dial_address, std::move(events));
}

void distro_peer_state::on(const link_opened& msg) {
  if (msg.dial != dials)
    return;
  dial_delay = 0ms;
  failures.clear();
  dial_end = link_end::closed;
  dial_failure.clear();
  peer->ip.set(msg.ip);
  notify_membership(peer_introduced{peer->dial_address, msg.name, msg.level, nullptr, msg.release});
  choose_link();
}

void distro_peer_state::on(const accepted_link_changed&) { choose_link(); }

void distro_peer_state::choose_link() {
  auto is_open = [](auto& x) { return x && x->is_open(); };
  auto accepted = peer->accepted.get();
  auto next = is_open(dialled) ? dialled : is_open(accepted) ? accepted : nullptr;
  if (next == in_use)
    return;
  if (in_use)
    notify_children(false);
  if (!next)
    log_disconnected();
  else if (!in_use)
    logs::cluster.info("peer-connected {}{}", peer->address,
                       next == accepted ? ", using the link that it opened" : "");
  in_use = next;
  peer->set_link(next);
  notify_membership(link_changed{peer->address, next != nullptr, dial_end, dial_failure});
  if (!next)
    return;
  send_heartbeat();
  schedule_tick();
  notify_children(true);
}

void distro_peer_state::on(const link_closed& msg) {
  if (msg.dial != dials)
    return;
  bool was_in_use = in_use && in_use == dialled;
  dialled = nullptr;
  dial_end = msg.end;
  dial_failure = msg.why;
  if (msg.end == link_end::itself)
    return notify_membership(
      peer_introduced{peer->dial_address, context->cluster->self, node_level});
  if (!was_in_use)
    log_failure();
  auto before = in_use;
  choose_link();
  if (in_use == before) // otherwise `choose_link` has reported it
    notify_membership(link_changed{peer->address, peer->open(), dial_end, dial_failure});
  dial_delay = std::min(dial_max, std::max(dial_min, dial_delay * 2));
  waits_to_dial = true;
  self->delayed_send(self, dial_delay, dial_again{dials});
}

/// Losing a peer is worth a warning, unless it announced that it stops.
void distro_peer_state::log_disconnected() const {
  auto level = has_left(incarnation) ? spdlog::level::info : spdlog::level::warn;
  logs::cluster.log(level, "peer-disconnected {}: {}", peer->address,
                    dial_failure.empty() ? "the link that it opened has closed" : dial_failure);
}

/// A failure is an error if an operator has to act. Others may be temporary, and are normal while
/// the peer is stopped on purpose.
void distro_peer_state::log_failure() {
  if (!failures.admit(peer->dial_address, dial_failure, context->clock.steady()))
    return;
  bool needs_operator = dial_end == link_end::unproved || dial_end == link_end::not_a_member
                        || dial_end == link_end::too_old || dial_end == link_end::tls_failed;
  bool is_stopped = incarnation != 0 && has_left(incarnation);
  auto level = needs_operator ? spdlog::level::err
               : is_stopped   ? spdlog::level::info
                              : spdlog::level::warn;
  logs::cluster.log(level, "peer-not-connected {}: {}", peer->dial_address, dial_failure);
}

void distro_peer_state::on(const dial_again& msg) {
  if (msg.dial == dials)
    dial();
}

/// Dials without waiting any longer, because the peer has just sent something and can probably be
/// reached. The delay starts again from its minimum, so this can't happen on every frame.
void distro_peer_state::dial_early() {
  if (!waits_to_dial || dial_delay < dial_early_from)
    return;
  dial_delay = 0ms;
  dial();
}

void distro_peer_state::notify_children(bool open) {
  self->send(peer->sync.get(), link_state{open});
  self->send(peer->verify.get(), link_state{open});
  self->send(peer->load.get(), link_state{open});
}

void distro_peer_state::schedule_tick() {
  auto now = context->clock.steady();
  if (!questions.empty())
    timer.set_after(self, link_check_interval, now);
  if (in_use)
    timer.set(self, heartbeat_due, now);
}

void distro_peer_state::on(const timer_fired& msg) {
  if (!timer.rings(msg))
    return;
  auto now = context->clock.steady();
  if (now >= heartbeat_due)
    send_heartbeat();
  std::erase_if(questions, [now, is_open = peer->open()](const auto& x) {
    return !is_open || now - x.second.asked >= x.second.survey->patience();
  });
  schedule_tick();
}

void distro_peer_state::send_heartbeat() {
  if (!peer->open())
    return;
  auto now = context->clock.steady();
  heartbeat_due = context->next_tick(now, context->options.cluster.heartbeat_interval);
  auto view = context->cluster->now();
  heartbeat x;
  x.clock = context->clock.common.told(now);
  x.your_incarnation = known_incarnation();
  x.your_age_ms = last_heard ? to_ms(now - *last_heard) : -1;
  x.loaded = view->own().loaded;
  x.records = context->cluster->replicas.alive();
  for (auto& other : view->members())
    if (other.address != peer->address && other.address != view->self() && other.incarnation != 0
        && (other.dead || other.last_alive != never))
      x.others.push_back({other.address, other.incarnation,
                          other.dead ? -1 : to_ms(std::max(0ms, now - other.last_alive))});
  send(std::move(x));
  report_state(*context, *peer);
  if (view->find(peer->address))
    send(cluster_level{context->cluster->common_level()});
}

// --- messages from the peer ---

std::int64_t distro_peer_state::known_incarnation() const {
  auto view = context->cluster->now();
  auto known = view->find(peer->address);
  return std::max(incarnation, known ? known->incarnation : 0);
}

bool distro_peer_state::has_left(std::int64_t number) const {
  auto view = context->cluster->now();
  auto known = view->find(peer->address);
  return number <= left_incarnation || (known && known->left && number == known->incarnation);
}

void distro_peer_state::on(const peer_frame& msg) {
  auto& counters = peer->counters;
  ++counters.frames_received;
  counters.bytes_received += msg.bytes.size();
  try {
    auto frame = decode_frame(msg.bytes);
    bool outdated = frame.sender_incarnation < known_incarnation();
    // The clock of the peer's machine may have gone back, which gave the peer an earlier
    // incarnation. The heartbeat informs it, so that it takes a later one.
    if (outdated && std::holds_alternative<heartbeat>(frame.message))
      send_heartbeat();
    if (outdated || has_left(frame.sender_incarnation))
      return;
    bool is_new = frame.sender_incarnation != incarnation;
    incarnation = frame.sender_incarnation;
    auto now = context->clock.steady();
    last_heard = now;
    peer->heard = now;
    if (is_new || now - heard_reported >= heard_interval)
      note_heard(std::nullopt);
    dial_early();
    if (std::holds_alternative<record_batch>(frame.message))
      context->cluster->note_batch(msg.bytes.size(), now);
    std::visit([this](auto& x) { on_peer(x); }, frame.message);
  } catch (const unreadable_frame& bad) {
    if (counters.frames_unreadable++ == 0)
      logs::cluster.warn("frame-unreadable from {}: {}; further ones are only counted",
                         peer->address, bad.what());
  }
}

void distro_peer_state::note_heard(std::optional<heartbeat_content> heartbeat) {
  heard_reported = context->clock.steady();
  notify_membership(
    peer_heard{peer->address, incarnation, heard_reported, peer->open(), std::move(heartbeat)});
}

/// After a pause, old heartbeats of clients must not count as new: they would bring back dead
/// instances. Frames arrive in order, so this one was sent soon after the peer's last heartbeat. A
/// node that is only slow gets 0, because all later frames are delayed too.
milliseconds distro_peer_state::waited_in_pause(steady_time now) const {
  auto& cluster = *context->cluster;
  if (!cluster.pauses.is_catching_up(now) && !cluster.now()->own().rejoining)
    return 0ms;
  auto until_next = context->options.cluster.heartbeat_interval + link_check_interval;
  return std::max(context->clock.common.age_of(last_clock, now) - until_next, 0ms);
}

void distro_peer_state::on_peer(heartbeat& msg) {
  auto& common = context->clock.common;
  auto now = context->clock.steady();
  last_clock = msg.clock;
  common.observe(msg.clock, now);
  if (msg.your_incarnation > context->cluster->now()->incarnation())
    notify_membership(outbid_incarnation{msg.your_incarnation});
  // Calculate ages from the time at which the peer sent this. With the time of arrival, reports
  // that nodes keep passing on in a slow network would never become old.
  auto written = now - std::min(common.age_of(msg.clock, now), flight_max);
  heartbeat_content said;
  said.loaded = msg.loaded;
  said.records = msg.records;
  if (msg.your_age_ms >= 0)
    said.heard_us = written - milliseconds(msg.your_age_ms);
  for (auto& x : msg.others)
    said.others.push_back(
      {x.address, x.incarnation,
       x.age_ms < 0 ? std::nullopt : std::optional(written - milliseconds(x.age_ms))});
  note_heard(std::move(said));
}

void distro_peer_state::on_peer(farewell&) {
  logs::cluster.info("peer-left {}", peer->address);
  left_incarnation = incarnation;
  notify_membership(peer_left{peer->address, incarnation});
}

void distro_peer_state::on_peer(record_batch& msg) {
  peer->counters.records_received += msg.records.size();
  if (auto waited = waited_in_pause(context->clock.steady()); waited > 0ms)
    for (auto& x : msg.records)
      x.idle_ms += x.summary.key.connection ? 0 : to_ms(waited);
  dispatch_records(*context, peer->address, std::move(msg.records), nullptr);
  // Acknowledge as soon as the shards have the records in their mailboxes. If a shard fails before
  // it handles them, the next comparison repairs that.
  if (msg.number != record_batch::needs_no_ack)
    send(batch_ack{msg.number});
}

void distro_peer_state::on_peer(batch_ack& msg) {
  if (delivery_check::is_marker(msg.number))
    peer->deliveries.note_answer(msg.number, context->clock.steady());
  else
    self->send(peer->sync.get(), msg);
}

void distro_peer_state::on_peer(client_verify_failed& msg) {
  self->send(peer->sync.get(), std::move(msg));
}

void distro_peer_state::on_peer(renewals& msg) {
  take_renewals(*context, *peer, msg, waited_in_pause(context->clock.steady()));
}

void distro_peer_state::on_peer(verify_request& msg) {
  self->send(peer->verify.get(), std::move(msg));
}

void distro_peer_state::on_peer(verify_listing& msg) {
  self->send(peer->verify.get(), std::move(msg));
}

void distro_peer_state::on_peer(snapshot_request& msg) { self->send(peer->load.get(), msg); }
void distro_peer_state::on_peer(snapshot_chunk& msg) {
  self->send(peer->load.get(), std::move(msg));
}

// --- questions of operators ---

void distro_peer_state::on(const ask_peer& msg) {
  auto id = ++last_question;
  if (questions.size() < questions_max && send(msg.survey->question(id)))
    questions[id] = {context->clock.steady(), msg.survey};
  schedule_tick();
}

void distro_peer_state::take_answer(std::uint64_t id, cluster_message answer) {
  auto i = questions.find(id);
  if (i == questions.end())
    return;
  i->second.survey->take(peer->address, std::move(answer));
  questions.erase(i);
}

void distro_peer_state::on_peer(service_query& msg) {
  service_key_view service{msg.namespace_id, msg.group, msg.service};
  send(service_answer{msg.id, records_of_service(*context, service, context->clock.steady())});
}

void distro_peer_state::on_peer(service_answer& msg) { take_answer(msg.id, std::move(msg)); }

void distro_peer_state::on_peer(subscriber_query& msg) {
  send(subscriber_answer{msg.id, subscribers_here(*context, msg.wanted)});
}

void distro_peer_state::on_peer(subscriber_answer& msg) { take_answer(msg.id, std::move(msg)); }

void distro_peer_state::on_peer(history_query& msg) {
  send(history_answer{msg.id, history_here(*context, msg.wanted)});
}

void distro_peer_state::on_peer(history_answer& msg) {
  auto id = msg.id;
  take_answer(id, std::move(msg));
}

void distro_peer_state::on_peer(read_query& msg) { answer_peer(context, peer, std::move(msg)); }

void distro_peer_state::on_peer(read_answer& msg) {
  auto id = msg.id;
  take_answer(id, std::move(msg));
}

void distro_peer_state::on_peer(const difference_query& msg) {
  if (auto answer = compare_buckets(*context->cluster, msg))
    send(std::move(*answer));
}

void distro_peer_state::on_peer(difference_answer& msg) { take_answer(msg.id, std::move(msg)); }

// --- the store ---

void distro_peer_state::on_peer(store_message& msg) {
  if (auto store = context->store.raft.get())
    self->send(store, store_heard{peer->address, std::move(msg)});
}

// --- a second opinion ---

void distro_peer_state::on_peer(probe_query& msg) {
  if (auto health = context->naming.health_check.get())
    self->send(health, second_opinion_wanted{peer->address, std::move(msg)});
}

void distro_peer_state::on_peer(probe_findings& msg) { take_answer(msg.id, msg); }

void distro_peer_state::on_peer(removed_members& msg) {
  notify_membership(removals_reported{peer->address, std::move(msg.addresses)});
}

void distro_peer_state::on_peer(const cluster_level& msg) {
  context->cluster->assume_level(msg.level);
}

void distro_peer_state::on_peer(node_report& msg) {
  peer->report.set(std::make_shared<const node_report>(std::move(msg)));
}

void distro_peer_state::on_peer(node_condition& msg) {
  auto wall = context->clock.wall();
  auto now = context->clock.steady();
  context->clock.common.observe(msg.clock, now);
  // A report also seems old if this node's own wrong clock has moved the common time forward. The
  // peer's clock would then seem to agree with that one.
  auto age = context->clock.common.age_of(msg.clock, now);
  std::optional<milliseconds> wall_offset;
  if (age <= clock_tolerance)
    wall_offset = clock_of_peer(wall_time(milliseconds(msg.wall_ms)), age, wall).time_since_epoch()
                  - now.time_since_epoch();
  notify_membership(condition_reported{peer->address, wall_offset, std::move(msg.failing_writers)});
}

// --- clients ---

void distro_peer_state::on_peer(client_load& msg) {
  auto& clients = peer->clients;
  clients.count = msg.clients;
  clients.takes_more = msg.takes_clients;
  clients.reported = context->clock.steady();
}

void distro_peer_state::on_peer(rebalance_request& msg) {
  if (auto balancer = context->connections.balancer.get())
    self->send(balancer, rebalance_clients{msg.tolerance_percent});
}

void distro_peer_state::on_peer(const drain_state& msg) {
  auto view = context->cluster->now();
  if (auto known = view->find(peer->address); known && known->drained != msg.drained)
    notify_membership(drain_reported{peer->address, incarnation, msg.drained});
}

// --- status ---

std::string distro_peer_state::summary() const {
  auto view = context->cluster->now();
  auto known = view->find(peer->address);
  return std::string(peer->open() ? "connected" : "not connected") + ", "
         + counted(known ? known->records : 0, "record") + " there, "
         + counted(peer->counters.pending.load(), "change") + " pending";
}

void distro_peer_state::details(json_writer& out) const {
  auto view = context->cluster->now();
  if (auto known = view->find(peer->address))
    write_peer_fields(out, *known, peer->counters, context->clock.steady());
}

distro_peer_actor::behavior_type
distro_peer(distro_peer_actor::stateful_pointer<distro_peer_state> self, node_context_ptr context,
            cluster_peer_ptr peer, start_info_ptr origin) {
  return start_actor(self, std::move(origin), std::move(context), std::move(peer));
}

} // namespace nacre
