#include "tests/kit/simulated_applications.hpp"

#include <algorithm>

namespace nacre::test {

namespace {

std::int64_t ms_between(simulated_cluster& cluster, std::int64_t least, std::int64_t most) {
  return least + static_cast<std::int64_t>(cluster.rng() % std::uint64_t(most - least + 1));
}

/// A node that takes requests. `avoided` comes last.
std::optional<std::size_t> answering_node(simulated_cluster& cluster, std::size_t avoided) {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < cluster.nodes.size(); ++i)
    if (cluster.up(i) && why_no_requests(*cluster.nodes[i].context) == obstacle::none
        && !cluster.nodes[i].context->is_draining())
      found.push_back(i);
  if (found.size() > 1)
    std::erase(found, avoided);
  return found.empty() ? std::nullopt : std::optional(found[cluster.rng() % found.size()]);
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
    must_move = must_move || request.type == "ConnectResetRequest";
    if (request.type == "NotifySubscriberRequest" && pushed)
      pushed(body.root()["serviceInfo"]);
    return true;
  }
  void close(std::string_view) override { is_open = false; }

  std::weak_ptr<connection> of;
  on_push pushed;
  bool is_open = true;
  bool must_move = false;
};

node_context* simulated_connection::node() const {
  auto& x = cluster_.nodes[at_];
  return connection_ && link_->is_open && x.starts == run_ ? x.context.get() : nullptr;
}

bool simulated_connection::open() {
  auto at = answering_node(cluster_, at_);
  if (!at)
    return false;
  close();
  at_ = *at;
  auto& node = cluster_.nodes[at_];
  run_ = node.starts;
  link_ = std::make_shared<link>();
  link_->pushed = pushed_;
  connection_info info;
  info.id = std::to_string(cluster_.now_ms()) + "_10.9.9.9_" + std::to_string(cluster_.rng());
  info.client_ip = info.remote_ip = "10.9.9.9";
  info.client_version = "Nacos-Go-Client:v2.3.5";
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

bool simulated_connection::step() {
  auto now = cluster_.now_ms();
  if (connection_ && !node()) {
    // A machine that has lost power closes no connection, and some SDKs retry rarely.
    bool is_slow = cluster_.nodes[at_].is_silent || cluster_.rng() % 4 == 0;
    opens_ms_ =
      now + (is_slow ? ms_between(cluster_, 5'000, 30'000) : ms_between(cluster_, 0, 500));
    close();
  }
  if ((connection_ ? link_->must_move : now >= opens_ms_) && open())
    repeats_ms_ = now + ms_between(cluster_, 0, 3'000);
  if (auto* context = node())
    connection_->active = context->clock.steady();
  bool repeats = repeats_ms_ && now >= *repeats_ms_;
  if (repeats)
    repeats_ms_.reset();
  return repeats;
}

// --- providers ---

simulated_provider::simulated_provider(simulated_cluster& cluster, std::string address,
                                       std::vector<std::string> services, bool uses_grpc)
  : ip(std::move(address)), cluster_(cluster), services_(std::move(services)) {
  if (uses_grpc)
    grpc_.emplace(cluster);
}

void simulated_provider::send_registrations() {
  simulated_cluster::client client{0, grpc_ ? grpc_->current() : nullptr, nullptr};
  for (auto& service : services_)
    grpc_ ? cluster_.publish(client, service, ip) : cluster_.register_instance(at_, service, ip);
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
  if (grpc_ && grpc_->step())
    send_registrations();
  if (!grpc_ && cluster_.now_ms() >= beats_ms_)
    send_heartbeats();
}

void simulated_provider::start() {
  registers_ = true;
  if (grpc_)
    grpc_->close();
  auto at = answering_node(cluster_, at_);
  at_ = at.value_or(at_);
  if (grpc_ ? grpc_->open() : at.has_value())
    send_registrations();
}

void simulated_provider::deregister() {
  registers_ = false;
  if (grpc_ && grpc_->node()) {
    simulated_cluster::client client{0, grpc_->current(), nullptr};
    for (auto& service : services_)
      cluster_.withdraw(client, service);
  } else if (auto at = answering_node(cluster_, SIZE_MAX); at && !grpc_) {
    at_ = *at;
    for (auto& service : services_)
      cluster_.deregister(at_, service, ip);
  }
  cluster_.settle(); // it waits for the responses
}

void simulated_provider::stop(bool deregisters) {
  if (deregisters)
    deregister();
  registers_ = false;
  if (grpc_)
    grpc_->close();
}

// --- subscribers ---

simulated_subscriber::simulated_subscriber(simulated_cluster& cluster,
                                           std::vector<std::string> services, on_loss lost)
  : cluster_(cluster),
    services_(std::move(services)),
    lost_(std::move(lost)),
    grpc_(cluster, [this](const json_value& info) { take(info, true); }) {}

void simulated_subscriber::step() {
  constexpr std::int64_t query_interval_ms = 10'000;
  if (grpc_.step())
    for (auto& service : services_) {
      auto answer = std::make_shared<called_ticket>([this, service](const outcome& x) {
        if (x.ok())
          ask(service);
      });
      caf::anon_send(grpc_.current()->actor.get(),
                     subscribe_service{simulated_cluster::key(service), "", "app", answer});
    }
  if (cluster_.now_ms() < queries_ms_)
    return;
  queries_ms_ = cluster_.now_ms() + ms_between(cluster_, 0, query_interval_ms);
  for (auto& service : services_)
    ask(service);
}

void simulated_subscriber::ask(const std::string& service) {
  auto* node = grpc_.node();
  if (!node || why_no_requests(*node) != obstacle::none)
    return;
  auto key = simulated_cluster::key(service);
  auto view = node->naming.directory.find(key->view());
  if (why_withheld(*node, grpc_.current()->as_caller(), key->view(), view.get()) != obstacle::none)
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
