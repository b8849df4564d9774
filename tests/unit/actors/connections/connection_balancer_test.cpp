// Clusters in virtual time, with gRPC clients that move when they are asked to.
#include <algorithm>

#include "actors/cluster/client_loads.hpp"
#include "actors/connections/draining.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("connection balancer");

using namespace nacre;
using namespace nacre::test;

namespace {

struct moving_clients : simulated_cluster {
  explicit moving_clients(options opts = {}) : simulated_cluster(1) {
    node_options = std::move(opts);
    start_all();
    auto knows_all = [](node& x) { return nodes_for_clients(*x.context).size() == 2; };
    CHECK(run_until([&] { return std::all_of(nodes.begin(), nodes.end(), knows_all); }, 30s));
  }

  /// Nodes know the numbers of clients with a small delay, so shares are not exact.
  bool is_balanced() {
    auto total = count(0) + count(1) + count(2);
    auto is_fair = [&](std::size_t i) {
      return count(i) * 3 + 6 > total && count(i) * 3 < total + 6;
    };
    return is_fair(0) && is_fair(1) && is_fair(2);
  }

  void add(std::size_t node, std::size_t count) {
    for (std::size_t i = 0; i < count; ++i)
      clients.push_back(connect(node));
  }

  std::size_t count(std::size_t node) { return nodes[node].context->connections.table.size(); }

  /// Each client that is asked to move connects to the node with the fewest clients.
  void live(std::chrono::seconds span) {
    for (; span > 0s; span -= 1s) {
      run(1s);
      for (auto& x : clients) {
        if (x.connection->asked_to_move.load() == never)
          continue;
        disconnect(x);
        std::size_t next = nodes.size();
        for (std::size_t i = 0; i < nodes.size(); ++i)
          if (i != x.at && !nodes[i].context->is_draining()
              && (next == nodes.size() || count(i) < count(next)))
            next = i;
        x = connect(next);
        ++moves;
      }
    }
  }

  std::vector<client> clients;
  std::size_t moves = 0;
};

} // namespace

TEST_CASE("some time after a restart, clients are spread evenly, and then stay") {
  moving_clients x;
  x.add(0, 60);
  x.add(1, 60);
  x.live(40s);
  CHECK(x.moves == 0);
  x.live(100s);
  CHECK(x.is_balanced());
  auto moves = x.moves;
  CHECK(moves <= 40);
  x.live(200s);
  CHECK(x.moves == moves);
}

TEST_CASE("small differences and an option keep clients where they are") {
  moving_clients few;
  few.add(0, 20);
  few.live(150s);
  CHECK(few.moves == 0);

  options opts;
  opts.connections.rebalance = false;
  moving_clients off(opts);
  off.add(0, 120);
  off.live(150s);
  CHECK(off.moves == 0);
}

TEST_CASE("all clients leave a drained node") {
  moving_clients x;
  x.add(0, 300);
  auto& node = *x.nodes[0].context;
  CHECK(start_draining(node, false) == "");
  x.live(2s);
  CHECK(x.count(0) > 0); // they don't leave all at the same time
  x.live(60s);
  CHECK(x.count(0) == 0);
  CHECK(x.count(1) == 150);
  CHECK(progress_of_drain(node).awaited.empty());
}

TEST_CASE("after a minute, a drain doesn't wait for clients that always return") {
  moving_clients x;
  auto& node = *x.nodes[0].context;
  x.add(0, 2);
  REQUIRE(start_draining(node, false).empty());
  for (int seconds = 1; seconds <= 120; ++seconds) {
    x.run(1s);
    for (auto& one : x.clients)
      if (one.connection->asked_to_move.load() != never) {
        x.disconnect(one);
        one = x.connect(0);
        x.publish(one, "s", "1.1.1.1");
      }
    REQUIRE(progress_of_drain(node).awaited.empty() == (seconds >= 60));
  }
}

TEST_CASE("clients leave a drained node even if its clock was set back") {
  moving_clients x;
  x.add(0, 10);
  x.live(10s);
  x.nodes[0].wall_offset_ms -= 3'600'000;
  auto& node = *x.nodes[0].context;
  CHECK(start_draining(node, false) == "");
  auto awaited = progress_of_drain(node).awaited;
  CHECK(std::count(awaited.begin(), awaited.end(), "10 clients to move to other nodes") == 1);
  CHECK(std::ranges::any_of(progress_of_drain(node).obstacles,
                            [](auto& one) { return one.code == "clients" && one.count == 10; }));
  x.live(10s);
  CHECK(x.count(0) == 0);
}

TEST_CASE("nodes with rare heartbeats can take clients all the time") {
  options opts;
  opts.cluster.heartbeat_interval = 7s;
  opts.cluster.suspicious_after = 20s;
  opts.cluster.down_after = 30s;
  moving_clients x(opts);
  for (int i = 0; i < 30; ++i) {
    x.run(500ms);
    CHECK(nodes_for_clients(*x.nodes[0].context).size() == 2);
  }
}

TEST_CASE("a drained node doesn't lead the Raft group while another member is in service") {
  moving_clients x;
  auto leader = [&] {
    for (std::size_t i = 0; i < x.nodes.size(); ++i)
      if (auto group = x.up(i) ? x.nodes[i].context->store.view.get() : nullptr;
          group && group->leads_here)
        return i;
    return x.nodes.size();
  };
  auto first = leader();
  auto second = (first + 1) % 3, third = (first + 2) % 3;
  for (auto i : {first, second}) {
    CHECK(start_draining(*x.nodes[i].context, true) == "");
    x.run(3s);
  }
  for (int i = 0; i < 100; ++i) {
    CHECK(leader() == third);
    x.run(100ms);
  }
  auto knows = [&](std::size_t i, std::size_t other) {
    return x.nodes[i].context->cluster->now()->find(x.nodes[other].address)->drained;
  };
  CHECK(knows(third, first));
  CHECK(knows(first, second));
  CHECK_FALSE(knows(first, third));
  pending_write transfer;
  caf::anon_send(x.nodes[third].context->store.raft.get(),
                 transfer_leadership{x.nodes[first].address, transfer.ticket()});
  x.run(1s);
  CHECK(transfer.code() == ec::illegal_value);
  CHECK(leader() == third);

  // Without it, the drained nodes still elect a leader, and give the leadership back later.
  x.crash(third);
  CHECK(x.run_until([&] { return leader() < 3; }, 5s));
  x.start(third);
  CHECK(x.run_until([&] { return leader() == third; }, 20s));
}

TEST_CASE("the last node in service can't be drained") {
  moving_clients x;
  CHECK(start_draining(*x.nodes[0].context, false) == "");
  x.run(500ms);
  CHECK(start_draining(*x.nodes[1].context, false) == "");
  x.run(500ms);
  CHECK(start_draining(*x.nodes[2].context, false) != "");
  CHECK(start_draining(*x.nodes[2].context, true) == "");
  x.run(10s); // the others notice that they are needed
  CHECK_FALSE((x.nodes[0].context->is_draining() && x.nodes[1].context->is_draining()));
  CHECK(x.nodes[2].context->is_draining());
}

TEST_SUITE_END();
