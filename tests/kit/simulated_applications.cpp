#include "tests/kit/simulated_applications.hpp"

#include <algorithm>

namespace nacre::test {

namespace {

std::int64_t ms_between(simulated_cluster& cluster, std::int64_t least, std::int64_t most) {
  return least + static_cast<std::int64_t>(cluster.rng() % std::uint64_t(most - least + 1));
}

/// One of the nodes that fit. `avoided` and drained ones come last.
template <class Fits>
std::optional<std::size_t> choose_node(simulated_cluster& cluster, std::size_t avoided, Fits fits) {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < cluster.nodes.size(); ++i)
    if (cluster.up(i) && why_no_requests(*cluster.nodes[i].context) == obstacle::none && fits(i))
      found.push_back(i);
  auto is_drained = [&](std::size_t i) { return cluster.nodes[i].context->is_draining(); };
  if (!std::ranges::all_of(found, is_drained))
    std::erase_if(found, is_drained);
  if (found.size() > 1)
    std::erase(found, avoided);
  return found.empty() ? std::nullopt : std::optional(found[cluster.rng() % found.size()]);
}

std::optional<std::size_t> answering_node(simulated_cluster& cluster, std::size_t avoided) {
  return choose_node(cluster, avoided, [](std::size_t) { return true; });
}

} // namespace

// --- connections ---

struct simulated_connection::link final : connection_link {
  bool send(server_request request) override {
    json_document body(request.body.str());
    auto to = of.lock();
    if (!to || !is_open)
      return true;
    auto id = std::stoull(std::string(body.root()["requestId"].string().value_or("")));
    caf::anon_send(to->actor.get(), request_answered{id, true});
    if (request.type == "ConnectResetRequest")
      moves_to = body.root()["serverIp"].string().value_or("");
    if (request.type == "NotifySubscriberRequest" && pushed)
      pushed(body.root()["serviceInfo"]);
    return true;
  }
  void close(std::string_view) override { is_open = false; }

  std::weak_ptr<connection> of;
  on_push pushed;
  bool is_open = true;
  /// The host that a request to move has named. Empty if it had none.
  std::optional<std::string> moves_to;
};

node_context* simulated_connection::node() const {
  auto& x = cluster_.nodes[at_];
  return connection_ && link_->is_open && x.starts == run_ ? x.context.get() : nullptr;
}

std::optional<std::size_t> simulated_connection::next_node() {
  auto accepts = [this](std::size_t i) {
    auto& x = cluster_.nodes[i];
    return !x.is_firewalled && why_no_connections(*x.context, peer_ip()) == obstacle::none;
  };
  if (cluster_.now_ms() < proxy_back_ms_)
    return std::nullopt;
  auto named =
    choose_node(cluster_, at_, [&](std::size_t i) { return i == sent_to_ && accepts(i); });
  return named || (sent_to_ && setup_.is_go) ? named : choose_node(cluster_, at_, accepts);
}

bool simulated_connection::open() {
  auto at = next_node();
  if (!at)
    return false;
  sent_to_.reset();
  close();
  at_ = *at;
  auto& node = cluster_.nodes[at_];
  run_ = node.starts;
  link_ = std::make_shared<link>();
  link_->pushed = pushed_;
  connection_info info;
  info.id =
    std::to_string(cluster_.now_ms()) + '_' + peer_ip() + '_' + std::to_string(cluster_.rng());
  info.client_ip = ip_;
  info.remote_ip = peer_ip();
  info.client_version = setup_.is_go ? "Nacos-Go-Client:v2.3.5" : "Nacos-Java-Client:v2.4.3";
  info.connected_at = node.context->clock.wall();
  link_->of = connection_ = std::make_shared<connection>(info, link_, node.context->clock.steady());
  open_connection(cluster_.sys, node.context, connection_);
  return true;
}

void simulated_connection::close() {
  if (!connection_)
    return;
  link_->is_open = false;
  end_connection(std::exchange(connection_, nullptr), change_reason::connection_closed);
  repeats_ms_.reset();
}

bool simulated_connection::lose_proxy(std::int64_t back_ms) {
  if (!setup_.uses_proxy)
    return false;
  close();
  proxy_back_ms_ = back_ms;
  opens_ms_ = back_ms + ms_between(cluster_, 0, 500);
  return true;
}

bool simulated_connection::step() {
  auto now = cluster_.now_ms();
  bool moves = connection_ && link_->moves_to;
  // An SDK ignores a host that is not in its list.
  for (std::size_t i = 0; moves && !setup_.uses_proxy && i < cluster_.nodes.size(); ++i)
    if (cluster_.nodes[i].address.starts_with(*link_->moves_to + ':'))
      sent_to_ = i;
  if (connection_ && !node()) {
    // A machine that has lost power closes no connection, and some SDKs retry rarely.
    bool is_slow = cluster_.nodes[at_].is_silent || cluster_.rng() % 4 == 0;
    opens_ms_ =
      now + (is_slow ? ms_between(cluster_, 5'000, 30'000) : ms_between(cluster_, 0, 500));
    close();
  }
  if ((connection_ ? moves && (sent_to_ || !setup_.is_go) : now >= opens_ms_) && open())
    repeats_ms_ = now + ms_between(cluster_, 0, setup_.is_go ? 100 : 3'000);
  if (auto* context = node())
    connection_->active = context->clock.steady();
  bool repeats = repeats_ms_ && now >= *repeats_ms_;
  if (repeats)
    repeats_ms_.reset();
  return repeats;
}

// --- providers ---

simulated_provider::simulated_provider(simulated_cluster& cluster, std::string address,
                                       std::vector<std::string> services,
                                       std::optional<sdk_setup> setup)
  : ip(std::move(address)), cluster_(cluster), services_(std::move(services)) {
  if (setup)
    grpc.emplace(cluster, ip, *setup);
}

void simulated_provider::send_registrations() {
  registered_ms = cluster_.now_ms();
  simulated_cluster::client client{0, grpc ? grpc->current() : nullptr, nullptr};
  for (auto& service : services_)
    grpc ? cluster_.publish(client, service, ip) : cluster_.register_instance(at_, service, ip);
}

void simulated_provider::send_heartbeats() {
  constexpr std::int64_t interval_ms = 5'000;
  beats_ms_ = cluster_.now_ms() + interval_ms;
  auto at = answering_node(cluster_, SIZE_MAX);
  if (!at)
    return;
  at_ = *at;
  for (auto& service : services_)
    if (!cluster_.beat(at_, service, ip))
      cluster_.register_instance(at_, service, ip);
}

void simulated_provider::step() {
  if (!registers_)
    return;
  if (grpc && grpc->step())
    send_registrations();
  if (!grpc && cluster_.now_ms() >= beats_ms_)
    send_heartbeats();
}

void simulated_provider::start() {
  registers_ = true;
  deregistered_ms.reset();
  if (grpc)
    grpc->close();
  auto at = answering_node(cluster_, at_);
  at_ = at.value_or(at_);
  if (grpc ? grpc->open() : at.has_value())
    send_registrations();
}

void simulated_provider::deregister() {
  registers_ = false;
  std::vector<pending_write> writes;
  if (grpc && grpc->node()) {
    simulated_cluster::client client{0, grpc->current(), nullptr};
    for (auto& service : services_)
      writes.push_back(cluster_.withdraw(client, service, ip));
  } else if (auto at = answering_node(cluster_, SIZE_MAX); at && !grpc) {
    at_ = *at;
    for (auto& service : services_)
      writes.push_back(cluster_.deregister(at_, service, ip));
  }
  cluster_.settle(); // it waits for the responses
  if (!writes.empty()
      && std::ranges::all_of(writes, [](auto& x) { return x.done() && x.code() == ec::none; }))
    deregistered_ms = cluster_.now_ms();
}

void simulated_provider::stop(bool deregisters) {
  if (deregisters)
    deregister();
  registers_ = false;
  if (grpc)
    grpc->close();
}

// --- subscribers ---

simulated_subscriber::simulated_subscriber(simulated_cluster& cluster,
                                           std::vector<std::string> services, sdk_setup setup,
                                           on_loss lost)
  : grpc(cluster, "2.2.2.2", setup, [this](const json_value& info) { take(info, true); }),
    cluster_(cluster),
    services_(std::move(services)),
    lost_(std::move(lost)) {}

void simulated_subscriber::step() {
  constexpr std::int64_t query_interval_ms = 10'000;
  if (grpc.step())
    for (auto& service : services_) {
      auto answer = std::make_shared<called_ticket>([this, service](const outcome& x) {
        if (x.ok())
          ask(service);
      });
      caf::anon_send(grpc.current()->actor.get(),
                     subscribe_service{simulated_cluster::key(service), "", "app", answer});
    }
  if (cluster_.now_ms() < queries_ms_)
    return;
  queries_ms_ = cluster_.now_ms() + ms_between(cluster_, 0, query_interval_ms);
  for (auto& service : services_)
    ask(service);
}

void simulated_subscriber::ask(const std::string& service) {
  auto* node = grpc.node();
  if (!node || why_no_requests(*node) != obstacle::none)
    return;
  auto key = simulated_cluster::key(service);
  auto view = node->naming.directory.find(key->view());
  if (why_withheld(*node, grpc.current()->as_caller(), key->view(), view.get()) != obstacle::none)
    return;
  auto hosts = view ? view->hosts_of({})->json.text : "[]";
  auto time = std::max(view ? view->ref_time : wall_time(), node->least_ref_time());
  json_writer info;
  info.begin_object().field("name", service).field("lastRefTime", to_ms(time));
  take(json_document(info.key("hosts").raw(hosts).end_object().view()).root(), false);
}

void simulated_subscriber::take(const json_value& info, bool is_push) {
  list next{static_cast<std::int64_t>(info["lastRefTime"].number().value_or(0))};
  for (auto& host : info["hosts"].elements())
    if (host["healthy"].boolean() == true && host["weight"].number() > 0)
      next.usable.emplace_back(host["ip"].string().value_or(""));
  std::ranges::sort(next.usable);
  next.usable.erase(std::unique(next.usable.begin(), next.usable.end()), next.usable.end());
  std::string service(info["name"].string().value_or(""));
  auto& known = lists[service];
  if (next.time < known.time)
    return;
  if (next.usable.empty() && !known.usable.empty())
    lost_(service, is_push);
  known = std::move(next);
}

} // namespace nacre::test
