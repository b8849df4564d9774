#include "app/node_process.hpp"

#include <algorithm>
#include <cstdlib>
#include <future>
#include <stdexcept>

#include <caf/all.hpp>

#include "actors/access/audit_log.hpp"
#include "actors/access/local_credential.hpp"
#include "actors/cluster/cluster_context.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/node/node.hpp"
#include "actors/runtime/actor_threads.hpp"
#include "actors/runtime/batch_threads.hpp"
#include "actors/sites/feed_page.hpp"
#include "actors/store/store_tasks.hpp"
#include "actors/tables/request_times.hpp"
#include "app/data_folder.hpp"
#include "app/random_id.hpp"
#include "cli/local_node.hpp"
#include "config/load_options.hpp"
#include "config/usable_cores.hpp"
#include "config/usable_memory.hpp"
#include "config/version.hpp"
#include "grpc/sdk/request_service.hpp"
#include "http/api/console_file.hpp"
#include "http/server/api_table.hpp"
#include "http/server/relay.hpp"
#include "http/status/data_folder_problems.hpp"
#include "http/status/store_problems.hpp"
#include "logging/access_log.hpp"
#include "logging/logs.hpp"
#include "net/own_address.hpp"
#include "outbound/identity/asio_identity_servers.hpp"
#include "outbound/nacos/asio_nacos_network.hpp"
#include "outbound/probe/asio_prober.hpp"
#include "outbound/sites/asio_site_network.hpp"
#include "protocol/text/text.hpp"

namespace nacre {

using namespace std::chrono_literals;

namespace {

/// The port for SDKs is this far above the main port.
constexpr std::uint16_t sdk_port_offset = 1000;

/// Time limit for each of the two steps that stop the actors.
constexpr milliseconds stop_patience = 10s;

/// How often the history of services is saved and the data folder is checked.
constexpr auto disk_interval = 5s;

std::size_t actor_thread_count(const options& opts) {
  return opts.actor_threads != 0 ? opts.actor_threads
                                 : std::max<std::size_t>(1, planned_cores() / 2);
}

/// Returns when the root actor has started its children.
void wait_for_children(caf::actor_system& system, const node_actor& root) {
  caf::scoped_actor self(system);
  self->request(root, 30s, status_request{})
    .receive([](const actor_status&) {},
             [&](const caf::error& err) {
               throw std::runtime_error("the node can't start: " + system.render(err));
             });
}

/// Whether the actor threads still run. A busy actor doesn't matter here: restarting the node would
/// only move its work to other nodes.
bool actors_respond(caf::scoped_actor& self, const node_actor& root) {
  bool respond = false;
  self->request(root, 1s, status_request{})
    .receive([&](const actor_status&) { respond = true; }, [](const caf::error&) {});
  return respond;
}

/// Gets the reason for the end of the root actor. A future waits by the steady clock, while
/// `caf::after` in a blocking actor waits by the wall clock, which can be set back.
std::future<caf::error> end_of_root(const node_actor& root) {
  auto reason = std::make_shared<std::promise<caf::error>>();
  auto end = reason->get_future();
  root->attach_functor([reason](const caf::error& why) { reason->set_value(why); });
  return end;
}

/// Stops the root actor. @returns false if it failed instead of stopping its children first
bool stop_root(const node_actor& root) {
  if (!root)
    return false;
  auto end = end_of_root(root);
  caf::anon_send_exit(root, caf::exit_reason::user_shutdown);
  return end.wait_for(stop_patience) == std::future_status::ready
         && end.get() == caf::exit_reason::user_shutdown;
}

bool wait_for_end_of_actors(caf::actor_system& system, const signal_wait& signals) {
  for (auto left = stop_patience; system.registry().running() > 0 && left > 0ms; left -= 1ms)
    signals.next(1ms);
  return system.registry().running() == 0;
}

void log_start(const options& opts, const std::string& own_ip, std::uint16_t port,
               std::uint16_t sdk_port, std::size_t threads) {
  auto& address = opts.http.address;
  auto host = address.empty() || address == "0.0.0.0" || address == "::" ? own_ip : address;
  logs::node.info("node-started {}://{}{} and gRPC on {}, {}, {} actor threads, version {}",
                  opts.http.tls.is_enabled() ? "https" : "http", join_host_port(host, port),
                  opts.http.context_path, sdk_port,
                  opts.mode == node_mode::cluster ? "cluster" : "standalone", threads,
                  own_build().text());
}

void log_missing_authentication(const access_options& access) {
  if (access.is_unset)
    logs::auth.info("own-machine-only: to serve other machines, {}", choice_of_authentication);
  else if (!access.enabled)
    logs::auth.warn("authentication-off: everyone who can reach the ports can read and change "
                    "services and configurations");
}

void log_data_folder(const node_context& node) {
  for (auto& x : data_folder_problems(node, {}))
    if (x.name == "nacos-data-unused")
      logs::store.warn("nacos-data-unused: {}; {}", x.what, x.remedy);
    else
      logs::store.warn("import-empty: {}; {}", x.what, x.remedy);
}

bool is_full(const std::filesystem::path& folder) {
  constexpr std::uintmax_t needed_bytes = 1024 * 1024;
  std::error_code unknown;
  auto space = std::filesystem::space(folder, unknown);
  return !unknown && space.capacity > 0 && space.available < needed_bytes;
}

} // namespace

node_process::actor_config::actor_config(std::size_t threads) {
  load<actor_threads>();
  set("scheduler.max-threads", threads);
  // Messages that one actor handles before it yields, so that a flooded actor can't block others.
  set("scheduler.max-throughput", 100);
  add_thread_hook<batch_threads>();
}

node_process::node_process(const options& opts, bool mode_is_set,
                           std::optional<ignored_members> ignored,
                           void (*add_test_calls)(api_table&))
  : thread_count_(actor_thread_count(opts)),
    context_(std::make_shared<node_context>(opts, client_shards(opts, thread_count_))),
    config_(thread_count_),
    system_(config_),
    first_admin_(context_, opts.data_dir / "first-admin-code"),
    members_(context_, mode_is_set),
    environment_(make_environment()),
    charts_(context_, environment_.times),
    io_(opts.http.io_threads),
    http_(io_, context_->options.http, router(environment_, add_test_calls)),
    udp_(std::make_shared<udp_socket>(io_.front(), context_)) {
  context_->is_starting = true;
  context_->memory.all.measure = resident_memory;
  context_->work.read_delay = [this] { return io_.longest_read_delay(); };
  context_->work.was_paused = [this] { return pauses_.was_paused(); };
  context_->run_id = random_id();
  context_->own_ip = environment_.own_ip;
  context_->ignores_members.set(std::move(ignored));
  auto worker = opts.snowflake_worker;
  context_->naming.instance_ids.set_worker(
    worker >= 0 ? static_cast<std::uint32_t>(worker)
                : snowflake_worker(context_->own_ip + ':' + std::to_string(opts.http.port), {}));
}

api_environment node_process::make_environment() {
  api_environment result;
  result.context = context_;
  auto& ip = context_->options.server_ip;
  result.own_ip = ip.empty() ? first_own_ip() : ip;
  result.started = context_->clock.wall();
  result.queues = std::bind_front(&request_queues::post, &queues_);
  result.requests = access_log::open(context_->options.log);
  result.console = embedded_console();
  result.times = std::make_shared<request_times>(counted_paths(), rpc_request_types());
  return result;
}

node_process::~node_process() {
  queues_.stop(); // their jobs use the servers
  discovery_.reset();
  sdk_.reset();
  if (has_actors_)
    stop_actors();
  // Their requests have handles of actors.
  context_->access.servers = nullptr;
  context_->sites.network = nullptr;
  // The sockets of these belong to the I/O threads, which the context outlives.
  context_->prober = nullptr;
  context_->push.datagrams = nullptr;
  context_->bridges.network = nullptr;
  cluster_.reset();
  udp_.reset();
  context_->work.reads_for_nodes.set(nullptr);
  file_writes_.stop();
}

bool node_process::start() {
  auto& opts = context_->options;
  manager_.report(false, "starting");
  context_->access.servers = start_identity_servers(opts.access);
  create_data_folder(opts.data_dir);
  context_->audit = std::make_shared<audit_log>(opts.data_dir, opts.audit, context_->clock);
  io_.start();
  if (opts.mode == node_mode::cluster) {
    cluster_ = join_cluster(io_, context_, signals_, manager_);
    if (!cluster_)
      return false;
  }
  open_store(*context_);
  keep_token_key(opts);
  const auto& found = context_->store.read_from_disk;
  first_start_.emplace(context_, !found || found->identity.group == 0, first_admin_.password());
  history_.emplace(context_->naming.history, opts.data_dir);
  time_.emplace(context_);
  services_.emplace(context_);
  create_local_credential(*context_); // not before, as another node may use the folder
  start_actors();
  if (!wait_for_data())
    return false;
  answer_other_nodes(*context_, http_.routes());
  if (cluster_)
    cluster_->start();
  udp_->start();
  http_.start();
  auto address = local_address(opts);
  address.port = http_.port();
  write_address_file(opts.data_dir, address);
  sdk_.emplace(io_, system_, environment_, opts.http.address_of_grpc(),
               static_cast<std::uint16_t>(http_.port() + sdk_port_offset));
  if (opts.http.console_port != 0) {
    console_.emplace(io_, environment_);
    console_->start();
  }
  discovery_.emplace(io_, system_, context_);
  update_first_admin();
  context_->discovery.xds.update_port();
  log_start(opts, context_->own_ip, http_.port(), sdk_->port(), thread_count_);
  log_missing_authentication(opts.access);
  log_data_folder(*context_);
  return true;
}

void node_process::start_actors() {
  context_->has_threads_for_disk = true;
  context_->naming.queries.wait_until =
    std::bind_front(&work_queue::pause_until, &queues_.of(queue_kind::list));
  context_->access.checks_at_once = std::max<std::size_t>(1, planned_cores() / 2);
  context_->prober = std::make_shared<asio_prober>(context_->options.health.probes_max);
  context_->push.datagrams = udp_;
  context_->bridges.network =
    std::make_shared<asio_nacos_network>(io_.front(), [weak = std::weak_ptr(context_)] {
      auto node = weak.lock();
      return node ? store_id(*node) : std::string();
    });
  context_->sites.network = make_site_network();
  has_actors_ = true;
  spawn_node(system_, context_);
  wait_for_children(system_, context_->work.root.get());
}

/// Waits until queries to a standalone node return the stored or imported data. @returns false if a
/// signal arrived first
bool node_process::wait_for_data() {
  auto is_loading = [&] {
    first_start_->update();
    first_admin_.update(); // the node stays unready, because its ports are not open yet
    return !first_admin_.is_settled() || first_start_->is_working();
  };
  while (!context_->cluster && is_loading()) {
    manager_.report(false, "starting");
    if (signals_.next(1ms))
      return false;
  }
  return true;
}

/// Scripts read the code for the first administrator as soon as the node is ready.
void node_process::update_first_admin() {
  first_admin_.update();
  context_->is_starting = !first_admin_.is_settled();
}

void node_process::report_readiness() {
  if (auto why = why_out_of_service(*context_); why != obstacle::none)
    return manager_.report(false, "not ready: " + describe(why, *context_));
  auto problem = replication_problem(*context_);
  manager_.report(true,
                  problem.empty() ? "ready" : "ready, but replicated writes fail: " + problem);
}

void node_process::update_memory_use() {
  auto& memory = context_->memory.all;
  memory.update(context_->clock.steady());
  if (!std::exchange(was_memory_spent_, memory.spent()) && was_memory_spent_)
    logs::node.error(
      "memory-limit-reached {} of {} bytes: rejecting new data, still serving existing data",
      memory.used().load(), memory.max());
}

/// The steps of a start and the xDS port follow the state of the node. The other jobs are rare.
milliseconds node_process::serving_pause() const {
  bool has_work = why_out_of_service(*context_) != obstacle::none || first_start_->is_working()
                  || awaits_first_admin(*context_) || context_->options.xds.enabled;
  return std::min<milliseconds>(has_work ? 100ms : 1s, manager_.sleep_max());
}

void node_process::tend_disk() {
  auto now = std::chrono::steady_clock::now();
  if (now - disk_tended_ < disk_interval)
    return;
  disk_tended_ = now;
  file_writes_.post({}, [this](const work_slot&) {
    history_->save();
    context_->store.is_full = is_full(context_->options.data_dir);
    bool is_deleted = !has_store(context_->options.data_dir);
    if (!context_->store.is_deleted.exchange(is_deleted) && is_deleted)
      logs::store.error(
        "store-damaged: store.db is missing; see nacre status before you stop this node");
  });
}

void node_process::save_for_restart() {
  auto now = std::chrono::steady_clock::now();
  if (now - restart_files_saved_ < 1s || saves_restart_files_.exchange(true))
    return;
  restart_files_saved_ = now;
  auto save = [this](const work_slot&) {
    time_->save();
    services_->save_if_due();
    saves_restart_files_ = false;
  };
  if (!file_writes_.post({}, save).ok())
    saves_restart_files_ = false;
}

void node_process::serve() {
  caf::scoped_actor self(system_);
  auto root_end = end_of_root(context_->work.root.get());
  for (bool must_announce = runs_in_image();;) {
    // Tests and guides for Nacos' image wait for this text.
    if (must_announce && why_out_of_service(*context_) == obstacle::none
        && !first_start_->is_working()) {
      must_announce = false;
      logs::node.info("node-ready: Nacos started successfully in {} mode. use embedded storage",
                      context_->cluster ? "cluster" : "stand alone");
    }
    if (auto signal = signals_.next(serving_pause())) {
      logs::node.info("node-stopping on signal {}", signal);
      return;
    }
    update_memory_use();
    charts_.update();
    first_start_->update();
    update_first_admin();
    members_.update();
    context_->discovery.xds.update_port();
    report_readiness();
    tend_disk();
    save_for_restart();
    if (manager_.expects_heartbeat() && actors_respond(self, context_->work.root.get()))
      manager_.send_heartbeat();
    if (root_end.wait_for(0s) == std::future_status::ready) {
      logs::node.warn("node-failed: restarting its root actor");
      root_end = end_of_root(spawn_node(system_, context_)); // it takes over the children
    }
  }
}

void node_process::stop() {
  manager_.report_stop();
  if (cluster_)
    cluster_->hand_over_leadership();
  context_->stopping = true;
  discovery_->stop();
  caf::anon_send(context_->configs.listeners.get(), release_polls{});
  http_.stop(5s); // before leaving the cluster, as open write requests may need the other nodes
  if (console_)
    console_->stop(1s);
  if (cluster_)
    cluster_->leave(system_);
  sdk_->stop(2s);
  if (cluster_)
    cluster_->stop();
}

void node_process::stop_actors() {
  // If the root actor has failed, a new one takes over its children and stops them.
  bool stopped = stop_root(context_->work.root.get()) || stop_root(spawn_node(system_, context_));
  if (!stopped || !wait_for_end_of_actors(system_, signals_)) {
    // The actor system would wait forever, for example for an actor whose thread could not start.
    logs::node.error("node-stuck: {} actors did not stop in time; exiting without them",
                     system_.registry().running());
    logs::node.flush();
    std::_Exit(1);
  }
  // An actor with its own thread keeps that thread as long as there are handles to the actor.
  context_->naming.override_keeper.set({});
  context_->store.change_keeper.set({});
  context_->store.publisher.set({});
  context_->access.keeper.set({});
  context_->naming.health_check.set({});
  context_->bridges.configs.set({});
  context_->sites.follower.set({});
  context_->sites.config_mirror.set({});
  context_->store.raft.set({});
  context_->store.writer.set({});
  context_->work.inspector.set({});
}

} // namespace nacre
