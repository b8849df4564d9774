#pragma once

#include <chrono>
#include <cstdlib>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include <caf/all.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <doctest/doctest.h>

#include "actors/naming/commands.hpp"
#include "actors/node/node.hpp"
#include "tests/kit/memory_disk.hpp"
#include "tests/kit/times.hpp"

namespace nacre::test {

using namespace std::chrono_literals;

/// An actor system with one thread and virtual time. A seed decides the order of messages.
class deterministic {
public:
  explicit deterministic(std::uint64_t seed = 1) : rng(seed) {}

  ~deterministic() {
    sched.clock().cancel_all(); // a delayed message keeps its receiver alive
    settle();
    CHECK_MESSAGE(sys.registry().running() == 1, "actors outlive the test"); // 1 is `self`
    sys.await_actors_before_shutdown(false);
  }

  /// Delivers one message to an actor that the seed selects. @returns false if there was none
  bool step() {
    if (!stalled_.empty())
      hold_stalled();
    if (sched.jobs.empty())
      return false;
    std::swap(sched.jobs.front(), sched.jobs[rng() % sched.jobs.size()]);
    return sched.try_run_once();
  }

  /// Delivers messages until every mailbox is empty. Never advances the clock.
  void settle() {
    while (step()) {
    }
  }

  /// The actor handles no message until `resume_actor`.
  void stall_actor(const caf::actor& x) { stalled_.emplace(job_of(x), false); }

  void resume_actor(const caf::actor& x) {
    if (auto known = stalled_.extract(job_of(x)); known && known.mapped())
      sched.jobs.push_back(known.key());
  }

  /// Advances the clock in small steps: after one big jump, a periodic timer would fire only once.
  void advance(std::chrono::milliseconds span, std::chrono::milliseconds by = 100ms) {
    for (settle(); span > 0ms; span -= by, settle())
      sched.clock().advance_time(by);
  }

  steady_time now() { return at(now_ms()); }

  std::int64_t now_ms() {
    return std::chrono::duration_cast<std::chrono::milliseconds>(
             sched.clock().now().time_since_epoch())
      .count();
  }

  caf::actor_system_config cfg;
  caf::actor_system sys{cfg.set("scheduler.policy", caf::atom("testing"))};
  caf::scoped_actor self{sys};
  caf::scheduler::test_coordinator& sched = dynamic_cast<decltype(sched)>(sys.scheduler());
  std::mt19937_64 rng;

private:
  static caf::resumable* job_of(const caf::actor& x) {
    return dynamic_cast<caf::resumable*>(caf::actor_cast<caf::abstract_actor*>(x));
  }

  void hold_stalled() {
    std::erase_if(sched.jobs, [this](caf::resumable* x) {
      auto known = stalled_.find(x);
      return known != stalled_.end() && (known->second = true);
    });
  }

  /// For each stalled actor, whether it has messages.
  std::map<caf::resumable*, bool> stalled_;
};

/// Stores the outcome of a write.
class recorded_ticket final : public ticket {
public:
  explicit recorded_ticket(std::shared_ptr<std::vector<outcome>> into) : into_(std::move(into)) {}
  ~recorded_ticket() override { complete_if_dropped(); }

private:
  void deliver(outcome result) override { into_->push_back(std::move(result)); }
  std::shared_ptr<std::vector<outcome>> into_;
};

/// A pending write. `done()` returns true once it has a response.
struct pending_write {
  std::shared_ptr<std::vector<outcome>> results = std::make_shared<std::vector<outcome>>();

  ticket_ptr ticket() const { return std::make_shared<recorded_ticket>(results); }
  bool done() const { return !results->empty(); }
  ec code() const { return results->at(0).code; }
};

/// Sends a change of replicated data, as requested by `by`.
inline pending_write request_change(const node_context& node, replicated::command what,
                                    std::string by = {}) {
  pending_write write;
  send_change(node, {std::move(what), std::move(by), write.ticket()});
  return write;
}

/// Calls a function with the outcome of a write.
class called_ticket final : public ticket {
public:
  explicit called_ticket(std::function<void(const outcome&)> f) : f_(std::move(f)) {}
  ~called_ticket() override { complete_if_dropped(); }

private:
  void deliver(outcome result) override { f_(result); }

  std::function<void(const outcome&)> f_;
};

/// Collects the datagrams that a node sends.
struct recording_sink final : datagram_sink {
  struct datagram {
    std::string ip;
    std::uint16_t port;
    std::shared_ptr<const std::string> bytes;
  };

  void send(const std::string& ip, std::uint16_t port,
            std::shared_ptr<const std::string> bytes) override {
    sent.push_back({ip, port, std::move(bytes)});
  }

  std::vector<datagram> sent;
};

/// A whole node in virtual time.
class node_fixture : public deterministic {
public:
  explicit node_fixture(std::uint64_t seed = 1, options opts = {}, std::size_t shards = 3,
                        std::shared_ptr<memory_disk> kept = std::make_shared<memory_disk>())
    : deterministic(seed),
      disk(std::move(kept)),
      context(std::make_shared<node_context>(std::move(opts), shards, clocks())) {
    context->push.datagrams = sink;
    context->store.disk = disk;
    context->run_id = ++disk->lives << 32;
    spawn_node(sys, context);
    settle();
  }

  clock_source clocks() {
    auto wall = [this] { return wall_at(1'700'000'000'000 + now_ms()); };
    return {wall, [this] { return now(); }, [wall] { return wall().time_since_epoch(); }};
  }

  ~node_fixture() {
    caf::anon_send_exit(context->work.root.get(), caf::exit_reason::user_shutdown);
    settle();
    context->push.datagrams = nullptr;
    // The context still has handles of stopped actors. The system counts only running ones.
  }

  pending_write register_instance(const std::string& service, const std::string& ip,
                                  metadata_map metadata = {}, bool ephemeral = true) {
    instance what;
    what.ip = ip;
    what.port = 80;
    what.ephemeral = ephemeral;
    what.metadata = std::move(metadata);
    pending_write write;
    naming::register_instance(*context, key(service), std::move(what), {}, write.ticket());
    return write;
  }

  pending_write deregister(const std::string& service, const std::string& ip,
                           bool ephemeral = true) {
    instance what;
    what.ip = ip;
    what.port = 80;
    what.ephemeral = ephemeral;
    pending_write write;
    naming::deregister_instance(*context, key(service), what, {}, write.ticket());
    return write;
  }

  /// The name of a service in commands.
  replicated::service_name name(const std::string& service) const {
    return replicated::name_of(*key(service));
  }

  /// @returns false if the client has to register again
  bool beat(const std::string& service, const std::string& ip) {
    auto nobody = [](const renewal_result&) { return nullptr; };
    auto name = key(service);
    return naming::beat(*context, hashed_service_key(*name), {ip, 80}, nobody).state
           != renewal::unknown;
  }

  /// Subscribes with an address that has proven itself.
  void subscribe(const std::string& service, const std::string& ip, std::uint16_t port = 5000) {
    context->push.targets.prove(ip, context->clock.steady());
    subscribe_unproved(service, ip, port);
  }

  /// Subscribes with an address that may belong to someone else.
  void subscribe_unproved(const std::string& service, const std::string& ip,
                          std::uint16_t port = 5000) {
    naming::subscribe(*context, key(service)->view(), {ip, port}, "",
                      {"", "Nacos-Java-Client:v1.4.8"});
  }

  static service_ref key(const std::string& name) {
    return make_service_ref({default_namespace, default_group, name});
  }

  /// As if these services had had instances before the start of the node.
  void remember(const auto&... services) {
    context->warm_up.remembered.set(
      std::make_shared<const service_set>(service_set{key(services)...}));
  }

  /// Lets the time of the warm-up pass.
  void warm_up() { advance(context->options.push.warm_up + 1s, 500ms); }

  /// Lets the time pass after which new subscribers get their first push.
  void await_first_pushes() {
    settle();
    advance(context->options.push.merge_window);
  }

  service_view_ptr find(const std::string& service) const {
    return context->naming.directory.find(key(service)->view());
  }

  /// The instances of a service in order: `ip+` for healthy ones, `ip-` for unhealthy ones.
  std::string shown(const std::string& service) const {
    std::string text;
    if (auto view = find(service))
      view->for_each_instance([&](const publication&, const instance& x) {
        text += (text.empty() ? "" : " ") + x.ip + (x.healthy ? '+' : '-');
      });
    return text;
  }

  /// Can be passed to another node, as after a restart.
  std::shared_ptr<memory_disk> disk;
  node_context_ptr context;
  std::shared_ptr<recording_sink> sink = std::make_shared<recording_sink>();
};

/// True in `nacre_seed_tests`. The other programs are not optimised, so their tests do less.
#ifdef NACRE_LONG_RUN
inline constexpr bool is_long_run = true;
#else
inline constexpr bool is_long_run = false;
#endif

/// Runs `check(seed)` with `$SEEDS` seeds (default: `count` in a long run, otherwise a tenth),
/// starting with `$SEED` (default: 1). A failure names its seed.
template <class Check>
void under_seeds(Check check, std::uint64_t count = 1000) {
  auto number = [](const char* name, std::uint64_t otherwise) {
    auto text = std::getenv(name);
    return text ? std::strtoull(text, nullptr, 10) : otherwise;
  };
  if (!is_long_run)
    count = (count + 9) / 10;
  auto first = number("SEED", 1);
  count = number("SEEDS", count);
  for (auto seed = first; seed < first + count; ++seed) {
    CAPTURE(seed);
    check(seed);
  }
}

} // namespace nacre::test
