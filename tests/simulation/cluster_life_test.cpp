// The life of a Kubernetes StatefulSet in virtual time: nodes start and stop one after the other,
// each as soon as the previous one is ready. `SEED=n SEEDS=1` repeats one run, `TRACE=1` prints its
// events.

#include "actors/tables/store_view.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("cluster life");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr std::size_t nodes_max = 5;
constexpr auto tick = 200ms;

/// A gRPC client that never stops. The slowest SDK registers its instances up to 30 s after a
/// reconnect.
struct live_client {
  std::string ip;
  std::optional<simulated_cluster::client> at{};
  std::int64_t connects_ms = 0;
  std::int64_t registers_ms = 0;
  bool registered = false;
  /// Time from which on all nodes must list the instance, or -1 before its first registration.
  std::int64_t known_since_ms = -1;
};

/// A persistent instance whose registration was acknowledged or is still pending.
struct written_instance {
  std::string ip;
  pending_write write;
  std::int64_t began_ms = 0;
};

class cluster_life : public simulated_cluster {
public:
  explicit cluster_life(std::uint64_t seed) : simulated_cluster(seed, nodes_max) {
    node_options.cluster.dead_clients_after = 45s;
    keeps_disks_ = chance(50);
    size_ = chance(70) ? 3 : 5;
    spell_differently();
    for (int i = 0; i < 6; ++i)
      clients_.push_back({"2.2.2." + std::to_string(i + 1)});
  }

  void play() {
    note(size_, " nodes, ", keeps_disks_ ? "with" : "without", " volumes");
    for (std::size_t i = 0; i < size_; ++i)
      start_pod(i);
    for (int i = 0; i < 4; ++i) {
      live(std::chrono::milliseconds(pick(5'000)));
      change_something();
    }
    live(60s);
    judge();
  }

private:
  // --- what operators do ---

  /// Some member lists use another spelling of a node's address.
  void spell_differently() {
    if (chance(70))
      return;
    for (std::size_t by = 0; by < nodes_max; ++by)
      for (std::size_t i = 0; i < nodes_max; ++i)
        if (i != by && chance(50)) {
          auto& name = spelled[{by, i}] = "pod-" + std::to_string(i) + ":8848";
          net->spellings[name] = nodes[i].address;
        }
  }

  std::vector<std::size_t> first_pods(std::size_t count) const {
    std::vector<std::size_t> all(count);
    for (std::size_t i = 0; i < count; ++i)
      all[i] = i;
    return all;
  }

  void start_pod(std::size_t i) {
    note("start ", i);
    start(i, first_pods(size_));
    bool became_ready = false;
    for (int left = 600; left > 0 && !became_ready; --left) {
      live(tick);
      became_ready = may_restart_next(i);
    }
    note(i, became_ready ? " is ready" : " never got ready");
    REQUIRE_MESSAGE(became_ready, "node ", i, " is not ready after 2 min");
  }

  bool may_restart_next(std::size_t i) const {
    auto group = up(i) ? nodes[i].context->store.view.get() : nullptr;
    return ready(i) && group && group->ready && !nodes[i].context->cluster->now()->awaited_link();
  }

  void stop_pod(std::size_t i) {
    note("stop ", i);
    wait_until_it_may_leave(i);
    nodes[i].context->stopping = true;
    self->request(nodes[i].context->cluster->membership.get(), caf::infinite, leave_cluster{});
    run(step_length);
    // Streams close one after the other. No node may conclude that the clients are gone.
    for (auto& x : clients_)
      if (x.at && x.at->at == i) {
        disconnect(*x.at);
        run(step_length);
        if (x.known_since_ms >= 0)
          CHECK_MESSAGE(shown(i, "s").find(x.ip) != std::string::npos, "stopping node ", i,
                        " removed ", x.ip);
        forget_connection(x);
      }
    crash(i);
    if (!keeps_disks_)
      nodes[i].disk = std::make_shared<memory_disk>();
  }

  /// Stops a node like the process does.
  void wait_until_it_may_leave(std::size_t i) {
    auto done = std::make_shared<bool>(false);
    auto answer = std::make_shared<called_ticket>([done](const outcome&) { *done = true; });
    caf::anon_send(nodes[i].context->store.raft.get(), prepare_to_leave{std::move(answer)});
    for (int left = 150; left > 0 && !*done; --left)
      live(tick);
  }

  void change_something() {
    switch (pick(5)) {
      case 0:
      case 1:
        return restart_one_by_one();
      case 2:
        return scale(size_ == 3 ? 5 : 3);
      case 3:
        return keeps_disks_ ? restart_all() : restart_one_by_one();
      default:
        return block_one_direction();
    }
  }

  void restart_one_by_one() {
    note("rolling restart");
    for (std::size_t i = size_; i-- > 0;) {
      stop_pod(i);
      live(std::chrono::milliseconds(pick(2'000)));
      start_pod(i);
    }
  }

  /// Pods start or stop first. Then the others get the new member list, one by one.
  void scale(std::size_t size) {
    note("scale to ", size);
    if (size < size_) // the steps of the guide
      set_shrink_on_stop(true);
    auto before = std::exchange(size_, size);
    for (std::size_t i = before; i-- > size;)
      stop_pod(i);
    for (std::size_t i = before; i < size; ++i)
      start_pod(i);
    restart_one_by_one();
    if (size < before)
      set_shrink_on_stop(false);
  }

  void set_shrink_on_stop(bool shrinks) {
    node_options.cluster.shrinks_on_stop = shrinks;
    restart_one_by_one();
  }

  void restart_all() {
    note("complete shutdown");
    for (std::size_t i = size_; i-- > 0;)
      stop_pod(i);
    for (auto& x : clients_)
      x.known_since_ms = -1;
    live(5s);
    for (std::size_t i = 0; i < size_; ++i)
      start_pod(i);
  }

  /// A firewall allows connections between two nodes in one direction only.
  void block_one_direction() {
    net->heal();
    auto a = pick(size_);
    auto b = (a + 1) % size_;
    note("block ", a, " -> ", b);
    net->block_dialling(nodes[a].address, nodes[b].address);
  }

  // --- clients ---

  std::optional<std::size_t> some_ready_node() {
    std::vector<std::size_t> all;
    for (std::size_t i = 0; i < nodes_max; ++i)
      if (may_restart_next(i))
        all.push_back(i);
    return all.empty() ? std::nullopt : std::optional(all[pick(all.size())]);
  }

  void forget_connection(live_client& x) {
    x.at.reset();
    x.registered = false;
    x.connects_ms = now_ms() + 100 + static_cast<std::int64_t>(pick(1'000));
  }

  void tend(live_client& x) {
    if (!x.at && now_ms() >= x.connects_ms)
      if (auto node = some_ready_node()) {
        x.at = connect(*node);
        bool is_slow = x.known_since_ms >= 0 && chance(30);
        x.registers_ms = now_ms() + (is_slow ? static_cast<std::int64_t>(pick(30'000)) : 0);
      }
    if (x.at && !x.registered && now_ms() >= x.registers_ms) {
      publish(*x.at, "s", x.ip);
      x.registered = true;
      if (x.known_since_ms < 0)
        x.known_since_ms = now_ms() + 2'000;
      note(x.ip, " registers at ", x.at->at);
    }
    if (x.at)
      x.at->connection->active = now();
  }

  void write_something() {
    auto node = some_ready_node();
    if (!node || !chance(10) || written_.size() >= 200)
      return;
    written_instance x{"3.3." + std::to_string(written_.size() / 100) + '.'
                         + std::to_string(written_.size() % 100),
                       {},
                       now_ms()};
    x.write = register_instance(*node, "p", x.ip, {}, false);
    written_.push_back(std::move(x));
  }

  void live(std::chrono::milliseconds span) {
    for (; span > 0ms; span -= tick) {
      for (auto& x : clients_)
        tend(x);
      write_something();
      run(tick);
      check_lists();
    }
  }

  // --- what must hold ---

  void check_lists() {
    for (std::size_t i = 0; i < nodes_max; ++i) {
      if (!may_restart_next(i))
        continue;
      auto list = shown(i, "s");
      for (auto& x : clients_)
        if (x.known_since_ms >= 0 && now_ms() >= x.known_since_ms)
          CHECK_MESSAGE(list.find(x.ip + '+') != std::string::npos, "at ", now_ms(), " node ", i,
                        " does not list ", x.ip, " but [", list, ']');
    }
  }

  void judge() {
    std::size_t acknowledged = 0;
    for (std::size_t i = 0; i < size_; ++i) {
      auto list = shown(i, "p");
      for (auto& x : written_)
        if (x.write.done() && x.write.code() == ec::none) {
          ++acknowledged;
          CHECK_MESSAGE(list.find(x.ip) != std::string::npos, "node ", i, " lost ", x.ip);
        }
    }
    CHECK(acknowledged > 0);
    auto last = register_instance(pick(size_), "p", "4.4.4.4", {}, false);
    run(5s);
    CHECK_MESSAGE((last.done() && last.code() == ec::none), "all nodes are up, but writes fail");
  }

  bool keeps_disks_;
  /// The number of nodes in the StatefulSet.
  std::size_t size_;
  std::vector<live_client> clients_;
  std::vector<written_instance> written_;
};

} // namespace

TEST_CASE("simulation: restarts and scaling at the pace of readiness lose nothing") {
  under_seeds([](std::uint64_t seed) { cluster_life(seed).play(); }, 30);
}

TEST_SUITE_END();
