#include "tests/kit/simulated_cluster.hpp"

#include <array>

#include "actors/store/replicated_state.hpp"
#include "protocol/text/json_reader.hpp"
#include "protocol/wire/store_codec.hpp"
#include "tests/kit/actor_tree.hpp"

namespace nacre::test {

namespace {

constexpr std::int64_t epoch_ms = 1'700'000'000'000;

} // namespace

simulated_cluster::simulated_cluster(std::uint64_t seed, std::size_t count)
  : deterministic(seed), net(std::make_shared<simulated_network>(rng)) {
  for (std::size_t i = 0; i < count; ++i)
    nodes.push_back({"10.0.0." + std::to_string(i + 1) + ":8848", nullptr});
  net->now.delay_max_ms = 2;
  node_options.cluster.dead_clients_after = 15s; // keeps the tests short
}

simulated_cluster::~simulated_cluster() {
  CHECK_MESSAGE(net->excess().empty(), "I19: ", net->excess());
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (up(i))
      crash(i);
}

std::vector<std::string>
simulated_cluster::addresses(std::size_t by, const std::vector<std::size_t>& members) const {
  std::vector<std::string> list;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (members.empty() || std::find(members.begin(), members.end(), i) != members.end())
      list.push_back(spelled.contains({by, i}) ? spelled.at({by, i}) : nodes[i].address);
  std::sort(list.begin(), list.end());
  return list;
}

void simulated_cluster::list(std::size_t i, const std::vector<std::size_t>& members) {
  caf::anon_send(nodes[i].context->cluster->membership.get(),
                 members_listed{addresses(i, members)});
}

steady_time simulated_cluster::steady_of(std::size_t i) {
  auto ms = now_ms();
  return at(ms + (nodes[i].steady_offset_us + ms * nodes[i].steady_rate_ppm / 1'000) / 1'000);
}

void simulated_cluster::save_for_restarts() {
  for (auto& x : nodes)
    if (x.context && x.stalled.empty()) {
      if (auto time = x.context->clock.common.saved(x.context->clock.steady()))
        x.time = time;
      if (x.services.update(*x.context))
        x.services_file = x.services.to_bytes();
    }
}

void simulated_cluster::join_cluster(std::size_t i, const std::vector<std::string>& members) {
  auto& x = nodes[i];
  auto incarnation = to_ms(x.context->clock.wall()) * 1'000 + x.starts;
  x.context->cluster = std::make_shared<cluster_context>(x.address, incarnation, members);
  x.context->cluster->network = net->of(x.address);
  auto stored = x.disk->fails.empty() ? x.disk->load() : std::nullopt;
  x.context->cluster->had_members = stored && stored->member.group().voters.size() > 1;
}

void simulated_cluster::start(std::size_t i, const std::vector<std::size_t>& listed) {
  auto& x = nodes[i];
  auto members = addresses(i, listed);
  clock_source clocks{[this, i] { return wall_at(epoch_ms + now_ms() + nodes[i].wall_offset_ms); },
                      [this, i] { return steady_of(i); }};
  clocks.precise_wall = [wall = clocks.wall] { return wall().time_since_epoch(); };
  auto own_options = node_options;
  if (mixes_election_timeouts)
    own_options.cluster.election_timeout = std::array{1'000ms, 1'400ms, 2'700ms}[rng() % 3];
  x.context = std::make_shared<node_context>(own_options, 2, std::move(clocks));
  if (x.time)
    x.context->clock.common.restore(*x.time, steady_of(i));
  x.context->warm_up.is_restart = x.disk->is_used();
  x.services = {};
  if (x.services_file)
    x.services.restore(*x.context, *x.services_file);
  ++x.starts;
  if (!is_standalone)
    join_cluster(i, members);
  x.context->store.disk = x.disk;
  x.context->prober = x.prober;
  x.context->run_id = rng();
  x.context->bridges.network = nacos;
  if (prepare_node)
    prepare_node(i);
  if (!is_standalone)
    net->listen(x.address, handlers_of(x.context));
  spawn_node(sys, x.context);
  settle();
}

void simulated_cluster::start_all() {
  for (std::size_t i = 0; i < nodes.size(); ++i)
    start(i);
  REQUIRE(run_until([this] { return all_ready(); }, node_options.cluster.outlasting_election(10s)));
  run(2s);
}

void simulated_cluster::crash(std::size_t i) {
  auto context = std::exchange(nodes[i].context, nullptr);
  net->stop(nodes[i].address);
  resume(i);
  // The node can't send anything now, so its actors can stop in any order.
  caf::anon_send_exit(context->work.root.get(), caf::exit_reason::user_shutdown);
  settle();
  // A store that waits for its disk must not outlive the process.
  if (context->stopping.exchange(false))
    caf::anon_send_exit(context->store.raft.get(), caf::exit_reason::user_shutdown);
  settle();
}

void simulated_cluster::leave(std::size_t i) {
  nodes[i].context->stopping = true;
  if (auto& cluster = nodes[i].context->cluster)
    self->request(cluster->membership.get(), caf::infinite, leave_cluster{});
  run(step_length);
  crash(i);
}

void simulated_cluster::lose_disk(std::size_t i) {
  nodes[i].disk = std::make_shared<memory_disk>();
  nodes[i].services_file.reset();
  nodes[i].time.reset();
}

void simulated_cluster::restore_on_new_disk(std::size_t i) {
  nodes[i].disk->fails.clear();
  auto old = nodes[i].disk->load().value();
  auto state = old.state.empty() ? replicated_state() : replicated_state::load(old.state);
  auto last = old.member.base;
  for (auto& x : old.member.entries) {
    last = x.at;
    if (x.kind == raft::entry_kind::command)
      state.apply(decode_request(x.data), last.index);
  }
  lose_disk(i);
  store_identity identity{rng() | 1, rng() | 1};
  raft::membership alone{{identity.self}, {}};
  nodes[i].disk->found(identity, alone);
  raft::disk_round round;
  round.vote = raft::vote_state{old.member.vote.term, raft::nobody};
  round.state = raft::state_image{last, alone, std::make_shared<const std::string>(state.save())};
  round.commit = last.index;
  nodes[i].disk->write(round);
}

void simulated_cluster::stall(std::size_t i) {
  for (auto& x : actor_tree(*this, *nodes[i].context))
    nodes[i].stalled.push_back(x.actor);
  for (auto& x : nodes[i].stalled)
    stall_actor(x);
}

void simulated_cluster::resume(std::size_t i) {
  for (auto& x : std::exchange(nodes[i].stalled, {}))
    resume_actor(x);
}

void simulated_cluster::isolate(std::size_t i) {
  for (std::size_t other = 0; other < nodes.size(); ++other)
    if (other != i)
      cut(i, other);
}

void simulated_cluster::run(std::chrono::milliseconds span) {
  settle();
  for (; span > 0ms; span -= step_length) {
    sched.clock().advance_time(step_length);
    settle();
    net->run(now_ms());
    settle();
    if (nacos)
      nacos->run(now_ms());
    settle();
    if (now_ms() % 1'000 < to_ms(step_length))
      save_for_restarts();
    if (after_step)
      after_step();
  }
}

bool simulated_cluster::all_ready() const {
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (!ready(i))
      return false;
  return true;
}

std::string simulated_cluster::shown(std::size_t i, const std::string& service) const {
  std::set<std::string> lines;
  if (auto view = nodes[i].context->naming.directory.find(key(service)->view()))
    view->for_each_instance(
      [&](const publication&, const instance& x) { lines.insert(x.ip + (x.healthy ? '+' : '-')); });
  std::string text;
  for (auto& line : lines)
    text += (text.empty() ? "" : " ") + line;
  return text;
}

bool simulated_cluster::all_show(const std::string& service, const std::string& wanted) const {
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (up(i) && shown(i, service) != wanted) {
      MESSAGE("node ", i, " shows ", shown(i, service));
      return false;
    }
  return true;
}

bool simulated_cluster::agree() const {
  std::optional<std::vector<std::uint64_t>> first;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (!up(i))
      continue;
    auto digests = nodes[i].context->cluster->replicas.digests();
    if (first && *first != digests)
      return false;
    first = std::move(digests);
  }
  return true;
}

pending_write simulated_cluster::register_instance(std::size_t i, const std::string& service,
                                                   const std::string& ip, metadata_map metadata,
                                                   bool ephemeral) {
  instance what;
  what.ip = ip;
  what.port = 80;
  what.ephemeral = ephemeral;
  what.metadata = std::move(metadata);
  pending_write write;
  naming::register_instance(*nodes[i].context, key(service), std::move(what), {}, write.ticket());
  return write;
}

pending_write simulated_cluster::deregister(std::size_t i, const std::string& service,
                                            const std::string& ip, bool ephemeral) {
  instance what;
  what.ip = ip;
  what.port = 80;
  what.ephemeral = ephemeral;
  pending_write write;
  naming::deregister_instance(*nodes[i].context, key(service), what, {}, write.ticket());
  return write;
}

bool simulated_cluster::beat(std::size_t i, const std::string& service, const std::string& ip) {
  auto nobody = [](const renewal_result&) { return nullptr; };
  auto name = key(service);
  return naming::beat(*nodes[i].context, hashed_service_key(*name), {ip, 80}, nobody).state
         != renewal::unknown;
}

bool simulated_cluster::test_link::send(server_request request) {
  json_document body(request.body.str());
  auto to = of.lock();
  auto id = std::stoull(std::string(*body.root()["requestId"].string()));
  if (to) {
    to->active = cluster.steady_of(at);
    caf::anon_send(to->actor.get(), request_answered{id, true});
  }
  if (request.type != "NotifySubscriberRequest")
    return true;
  auto info = body.root()["serviceInfo"];
  std::string ips;
  std::set<std::string> sorted;
  for (auto& host : info["hosts"].elements())
    sorted.insert(std::string(*host["ip"].string()));
  for (auto& ip : sorted)
    ips += (ips.empty() ? "" : " ") + ip;
  auto time = static_cast<std::int64_t>(*info["lastRefTime"].number());
  auto& last = pushed[std::string(*info["name"].string())];
  // After a lost acknowledgement, the same list is sent again.
  if (time < last.first || (time == last.first && ips != last.second))
    went_back = true;
  else
    last = {time, ips};
  return true;
}

simulated_cluster::client simulated_cluster::connect(std::size_t i, std::string version) {
  client x;
  x.at = i;
  x.link = std::make_shared<test_link>(*this);
  connection_info info;
  info.id = std::to_string(now_ms()) + "_10.9.9.9_" + std::to_string(++connections_);
  info.client_ip = info.remote_ip = peer_ip;
  info.client_version = std::move(version);
  info.connected_at = nodes[i].context->clock.wall();
  x.connection = std::make_shared<connection>(std::move(info), x.link, steady_of(i));
  x.link->at = i;
  x.link->of = x.connection;
  CHECK(open_connection(sys, nodes[i].context, x.connection)
        == connection_table::admission::admitted);
  return x;
}

pending_write simulated_cluster::publish(client& x, const std::string& service,
                                         const std::string& ip) {
  instance what;
  what.ip = ip;
  what.port = 80;
  return publish(x, service, instance_list{what});
}

pending_write simulated_cluster::publish(client& x, const std::string& service,
                                         instance_list what) {
  pending_write write;
  caf::anon_send(x.connection->actor.get(),
                 publish_instances{key(service), std::move(what), write.ticket()});
  return write;
}

pending_write simulated_cluster::withdraw(client& x, const std::string& service,
                                          const std::string& ip) {
  pending_write write;
  withdraw_instances request{key(service), write.ticket()};
  if (!ip.empty()) {
    auto& named = request.named.emplace_back();
    named.ip = ip;
    named.port = 80;
  }
  caf::anon_send(x.connection->actor.get(), std::move(request));
  return write;
}

pending_write simulated_cluster::subscribe(client& x, const std::string& service) {
  pending_write write;
  caf::anon_send(x.connection->actor.get(),
                 subscribe_service{key(service), "", "app", write.ticket()});
  return write;
}

} // namespace nacre::test
