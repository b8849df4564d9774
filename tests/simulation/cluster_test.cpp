// Clusters in virtual time, without faults and with one fault at a time.
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("cluster");

using namespace nacre;
using namespace nacre::test;

namespace {

/// A cluster whose nodes are connected.
class running_cluster : public simulated_cluster {
public:
  explicit running_cluster(std::uint64_t seed = 1, std::size_t count = 3)
    : simulated_cluster(seed, count) {
    start_all();
  }

  /// The node that is responsible for this client.
  std::size_t responsible_for(const std::string& ip) {
    auto responsible =
      nodes[first_up()].context->cluster->now()->responsible_for({ip, 80, client_kind::ephemeral});
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (nodes[i].address == responsible)
        return i;
    FAIL("nobody is responsible");
    return 0;
  }

  std::size_t first_up() const {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (up(i))
        return i;
    return 0;
  }

  /// The lease of a client on node `i`, or null.
  lease_ptr lease(std::size_t i, const std::string& service, const std::string& ip) {
    auto view = nodes[i].context->naming.directory.find(key(service)->view());
    auto row = view ? view->publications.find(client_id{ip, 80}) : nullptr;
    return row ? (*row)->lease : nullptr;
  }

  /// An IP address for which node `i` is responsible.
  std::string ip_of(std::size_t i) {
    for (int n = 1;; ++n)
      if (auto ip = "1.1.1." + std::to_string(n); responsible_for(ip) == i)
        return ip;
  }
};

} // namespace

TEST_CASE("an instance that registers on one node is visible on all nodes immediately") {
  running_cluster cluster;
  auto done = cluster.register_instance(0, "s", "1.1.1.1");
  cluster.run(100ms);
  CHECK(done.code() == ec::none);
  CHECK(cluster.all_show("s", "1.1.1.1+"));
  cluster.deregister(2, "s", "1.1.1.1");
  cluster.run(1100ms); // the second change within a second is delayed
  CHECK(cluster.all_show("s", ""));
  CHECK(cluster.agree());
}

TEST_CASE("single changes are sent at once, and few of them are acknowledged") {
  running_cluster cluster;
  auto frames_to_first = [&] {
    std::uint64_t n = 0;
    for (auto& peer : cluster.nodes[0].context->cluster->peers.all())
      n += peer->counters.frames_received;
    return n;
  };
  auto frames_during = [&](int changes) {
    auto before = frames_to_first();
    for (int i = 0; i < 100; ++i) {
      auto service = "s" + std::to_string(i);
      if (i < changes)
        cluster.register_instance(0, service, "1.1.1.1");
      for (int step = 0; step < 2; ++step) { // `run` takes longer steps
        cluster.sched.clock().advance_time(5ms);
        cluster.settle();
        cluster.net->run(cluster.now_ms());
        cluster.settle();
      }
      CHECK(cluster.all_show(service, i < changes ? "1.1.1.1+" : ""));
    }
    return frames_to_first() - before;
  };
  auto idle = frames_during(0);
  CHECK(frames_during(100) < idle + 50); // of 200 batches
}

TEST_CASE("changes that are always on their way count neither as a lasting difference nor as lag") {
  running_cluster cluster;
  auto client = cluster.connect(0);
  instance x;
  x.ip = "2.2.2.2";
  x.port = 80;
  std::size_t differing = 0;
  for (int i = 1; i <= 300; ++i) {
    x.weight = i;
    cluster.publish(client, "s" + std::to_string(i % 3), instance_list{x});
    cluster.run(100ms);
    auto& context = *cluster.nodes[0].context;
    for (auto& peer : context.cluster->peers.all()) {
      differing += peer->counters.differing;
      for (auto since :
           {peer->counters.differing_since.load(), peer->counters.pending_since.load()})
        REQUIRE((since == never || context.clock.steady() - since < 6s));
    }
  }
  CHECK(differing > 0);
}

TEST_CASE("registering the same instance again creates no revision on any node") {
  running_cluster cluster;
  cluster.register_instance(0, "s", "1.1.1.1");
  cluster.run(2s);
  auto revisions = [&] {
    std::uint64_t n = 0;
    for (auto& node : cluster.nodes)
      n += node.context->naming.directory.find(cluster.key("s")->view())->revision;
    return n;
  };
  auto before = revisions();
  for (std::size_t i = 0; i < 3; ++i)
    cluster.register_instance(i, "s", "1.1.1.1");
  cluster.run(2s);
  CHECK(revisions() == before);
  CHECK(cluster.agree());
}

TEST_CASE("a silent instance becomes unhealthy once, although nodes heard it at different times") {
  for (std::size_t i = 0; i < 8; ++i) {
    running_cluster cluster(i + 1);
    auto ip = cluster.ip_of(0);
    cluster.register_instance(0, "s", ip);
    cluster.run(1s + i * 50ms);
    cluster.beat(0, "s", ip);
    auto revision = [&] {
      return cluster.nodes[0].context->naming.directory.find(cluster.key("s")->view())->revision;
    };
    auto before = revision();
    cluster.run(20s);
    CHECK(cluster.all_show("s", ip + "-"));
    CHECK(revision() == before + 1);
  }
}

TEST_CASE("heartbeats can go to any node, and without them the instance is removed everywhere") {
  running_cluster cluster;
  cluster.register_instance(0, "s", "1.1.1.1");
  cluster.register_instance(1, "s", "1.1.1.2");
  for (int beat = 0; beat < 20; ++beat) {
    cluster.run(5s);
    CHECK(cluster.beat(static_cast<std::size_t>(beat % 3), "s", "1.1.1.1"));
    if (beat < 2)
      CHECK(cluster.beat(2, "s", "1.1.1.2"));
  }
  CHECK(cluster.all_show("s", "1.1.1.1+"));
  cluster.run(17s);
  CHECK(cluster.all_show("s", "1.1.1.1-"));
  cluster.run(15s);
  CHECK(cluster.all_show("s", ""));
  CHECK(cluster.agree());
}

TEST_CASE("a delete timeout below the heartbeat timeout removes the instance on all nodes") {
  simulated_cluster cluster(1);
  cluster.start_all();
  cluster.register_instance(0, "s", "10.0.0.1", {{"preserved.ip.delete.timeout", "5000"}});
  for (std::size_t i = 0; i < 6; ++i) {
    cluster.run(2s);
    CHECK(cluster.beat(i % 3, "s", "10.0.0.1"));
  }
  cluster.run(4s);
  CHECK(cluster.all_show("s", "10.0.0.1+"));
  cluster.run(2s);
  CHECK(cluster.all_show("s", ""));
}

TEST_CASE("a heartbeat makes an instance healthy on all nodes, whichever node receives it") {
  running_cluster cluster;
  cluster.register_instance(0, "s", "1.1.1.1");
  cluster.run(17s);
  CHECK(cluster.all_show("s", "1.1.1.1-"));
  CHECK(cluster.beat((cluster.responsible_for("1.1.1.1") + 1) % 3, "s", "1.1.1.1"));
  cluster.run(1500ms);
  CHECK(cluster.all_show("s", "1.1.1.1+"));
}

TEST_CASE("an instance that registers as unhealthy repeatedly stays unhealthy on all nodes") {
  running_cluster cluster;
  cluster.register_instance(0, "s", "1.1.1.1");
  cluster.run(2s);
  for (std::size_t at = 0; at < 3; ++at) {
    instance what;
    what.ip = "1.1.1.1";
    what.port = 80;
    what.healthy = false;
    pending_write write;
    naming::register_instance(*cluster.nodes[at].context, cluster.key("s"), what, {},
                              write.ticket());
    cluster.run(2s);
    CHECK(write.code() == ec::none);
    CHECK(cluster.all_show("s", "1.1.1.1-"));
  }
}

TEST_CASE("removals of unknown instances are remembered, unless memory is short") {
  running_cluster cluster;
  auto remembered = [&](std::size_t i) {
    return cluster.nodes[i].context->cluster->replicas.size();
  };
  auto first = cluster.deregister(0, "s", "1.1.1.1");
  cluster.run(100ms);
  CHECK(first.code() == ec::none);
  for (std::size_t i = 0; i < 3; ++i)
    CHECK(remembered(i) == 1);
  auto& memory = cluster.nodes[0].context->memory.all;
  memory.observe(static_cast<std::size_t>(memory.max()));
  auto second = cluster.deregister(0, "s", "1.1.1.2");
  cluster.run(100ms);
  CHECK(second.code() == ec::none);
  for (std::size_t i = 0; i < 3; ++i)
    CHECK(remembered(i) == 1);
}

TEST_CASE("instances of a connection are visible everywhere, and removed with it") {
  running_cluster cluster;
  cluster.peer_ip = "2.2.2.2";
  auto a = cluster.connect(1);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(100ms);
  CHECK(cluster.all_show("s", "2.2.2.2+"));
  cluster.run(2s);
  cluster.disconnect(a);
  cluster.run(100ms);
  CHECK(cluster.all_show("s", ""));
}

TEST_CASE("a starting node has all data before it is ready") {
  running_cluster cluster;
  for (int i = 1; i <= 50; ++i)
    cluster.register_instance(0, "s" + std::to_string(i % 5), "1.1.1." + std::to_string(i));
  auto a = cluster.connect(1);
  cluster.publish(a, "s0", "2.2.2.2");
  cluster.run(3s);
  cluster.crash(2);
  cluster.run(1s);
  cluster.start(2);
  CHECK_FALSE(cluster.ready(2));
  REQUIRE(cluster.run_until([&] { return cluster.ready(2); }, 3s));
  for (int i = 0; i < 5; ++i)
    CHECK(cluster.shown(2, "s" + std::to_string(i)) == cluster.shown(0, "s" + std::to_string(i)));
}

TEST_CASE("a node whose initial load was interrupted is not ready before it has the rest") {
  simulated_cluster cluster(1, 2);
  cluster.node_options.cluster.chunk_bytes_max = 1'000;
  cluster.start_all();
  for (int i = 1; i <= 200; ++i)
    cluster.register_instance(
      0, "s", "1.1.1." + std::to_string(i),
      {{"preserved.heart.beat.timeout", "600000"}, {"preserved.ip.delete.timeout", "600000"}});
  cluster.run(3s);
  auto all = cluster.shown(0, "s");
  cluster.crash(1);
  cluster.run(1s);
  cluster.start(1);
  REQUIRE(cluster.run_until([&] { return !cluster.shown(1, "s").empty(); }, 2s));
  REQUIRE(cluster.shown(1, "s").size() < all.size());
  cluster.cut(0, 1);
  for (int i = 0; i < 80; ++i) {
    cluster.run(100ms);
    CHECK_FALSE(cluster.nodes[1].context->cluster->serves());
  }
  cluster.net->heal();
  REQUIRE(cluster.run_until([&] { return cluster.ready(1); }, 10s));
  CHECK(cluster.shown(1, "s") == all);
}

TEST_CASE("a node starts with the data it has if the other node is lost during the load") {
  simulated_cluster cluster(1, 2);
  cluster.node_options.cluster.chunk_bytes_max = 1'000;
  cluster.start_all();
  for (int i = 1; i <= 200; ++i)
    cluster.register_instance(0, "s", "1.1.1." + std::to_string(i));
  cluster.run(1s);
  cluster.crash(1);
  cluster.start(1);
  REQUIRE(cluster.run_until([&] { return !cluster.shown(1, "s").empty(); }, 2s));
  cluster.crash(0);
  cluster.run(2s);
  CHECK_FALSE(cluster.nodes[1].context->cluster->serves());
  cluster.run(16s); // a former member of a cluster waits longer
  CHECK(cluster.nodes[1].context->cluster->serves());
}

TEST_CASE("a node with another secret is not ready while others respond, and doesn't stop them") {
  simulated_cluster cluster(1);
  auto& stranger = cluster.nodes[2].address;
  auto serves = [&](std::size_t i) { return cluster.nodes[i].context->cluster->serves(); };
  cluster.net->strangers = {stranger};
  cluster.start(0);
  cluster.start(2);
  cluster.run(10s); // with two nodes, either one could have the wrong secret
  CHECK_FALSE(serves(0));
  CHECK_FALSE(serves(2));
  cluster.start(1);
  cluster.run(5s);
  CHECK(serves(0));
  CHECK(serves(1));
  cluster.run(200s); // also after the connections of all silent nodes are lost
  CHECK_FALSE(serves(2));
  cluster.register_instance(0, "s", "1.1.1.1");
  cluster.net->strangers.clear();
  REQUIRE(cluster.run_until([&] { return serves(2); }, 5s));
  CHECK(cluster.shown(2, "s") == "1.1.1.1+");
}

TEST_CASE("large amounts of data are split into messages that fit a link") {
  running_cluster cluster;
  auto a = cluster.connect(0);
  instance large;
  large.ip = "2.2.2.2";
  large.port = 80;
  auto publish = [&](const std::string& service, std::size_t bytes) {
    large.metadata = metadata_map{{"k", std::string(bytes, 'x')}};
    return cluster.publish(a, service, instance_list{large});
  };
  std::vector<pending_write> writes;
  for (int i = 0; i < 40; ++i)
    writes.push_back(publish("s" + std::to_string(i), 500'000));
  for (int i = 0; i < 6; ++i) // exceeds the buffer of a link
    writes.push_back(publish("whole" + std::to_string(i), 8'000'000));
  auto refused = publish("refused", 8'500'000);
  cluster.run(5s);
  for (auto& write : writes)
    CHECK(write.code() == ec::none);
  CHECK(refused.code() == ec::limit_reached);
  CHECK(cluster.agree());
  CHECK(cluster.all_show("s39", "2.2.2.2+"));
  CHECK(cluster.all_show("whole5", "2.2.2.2+"));
  cluster.crash(2);
  cluster.run(1s);
  cluster.start(2);
  REQUIRE(cluster.run_until([&] { return cluster.ready(2); }, 5s));
  CHECK(cluster.all_show("s0", "2.2.2.2+"));
  CHECK(cluster.all_show("whole5", "2.2.2.2+"));
}

TEST_CASE("a restarted node doesn't wait until the others try to connect again") {
  running_cluster cluster;
  cluster.register_instance(0, "s", "1.1.1.1");
  cluster.crash(2);
  cluster.run(1250ms); // the others try again after 450 ms
  cluster.start(2);
  CHECK(cluster.run_until([&] { return cluster.ready(2); }, 500ms));
}

TEST_CASE("clients of a lost node use other nodes, and its connections are removed after 15 s") {
  running_cluster cluster;
  auto ip = cluster.ip_of(2);
  cluster.register_instance(2, "s", ip);
  auto a = cluster.connect(2);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(3s);
  cluster.crash(2);
  for (int i = 0; i < 12; ++i) {
    cluster.run(1s);
    if (i % 5 == 0)
      cluster.beat(0, "s", ip);
    CHECK(cluster.shown(0, "s") == ip + "+ 2.2.2.2+");
  }
  cluster.beat(1, "s", ip);
  cluster.run(6s);
  CHECK(cluster.shown(0, "s") == ip + "+");
  CHECK(cluster.shown(1, "s") == ip + "+");
}

TEST_CASE("connections of a silent node stay for 180 s") {
  running_cluster cluster;
  auto a = cluster.connect(2);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(3s);
  cluster.isolate(2);
  cluster.run(170s);
  CHECK(cluster.shown(0, "s") == "2.2.2.2+");
  cluster.run(15s);
  CHECK(cluster.shown(0, "s").empty());
  CHECK(cluster.shown(2, "s") == "2.2.2.2+");
  cluster.net->heal();
  cluster.run(6s);
  CHECK(cluster.all_show("s", "2.2.2.2+"));
}

TEST_CASE("a leaving node hands over its data, so nothing is missing until its clients return") {
  running_cluster cluster;
  auto a = cluster.connect(2);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(3s);
  cluster.leave(2);
  cluster.run(3s);
  CHECK(cluster.shown(0, "s") == "2.2.2.2+");
  CHECK(cluster.nodes[0].context->cluster->now()->ring().ring().size() == 2);
  auto b = cluster.connect(0);
  cluster.publish(b, "s", "2.2.2.2");
  cluster.run(14s);
  CHECK(cluster.shown(0, "s") == "2.2.2.2+");
  CHECK(cluster.nodes[0].context->cluster->replicas.alive() == 1);
}

TEST_CASE("two nodes that can't reach each other stay members through a third one") {
  running_cluster cluster;
  auto ip = cluster.ip_of(0);
  cluster.register_instance(1, "s", ip);
  cluster.run(2s);
  cluster.cut(0, 1);
  for (int i = 0; i < 30; ++i) {
    cluster.run(5s);
    CHECK(cluster.beat(1, "s", ip)); // the third node forwards the heartbeat
    for (std::size_t n = 0; n < 3; ++n) {
      CHECK(cluster.shown(n, "s") == ip + "+");
      CHECK(cluster.nodes[n].context->cluster->now()->ring().ring().size() == 3);
    }
  }
}

TEST_CASE("in a partition, both sides keep their clients, and agree afterwards") {
  running_cluster cluster;
  for (int n = 1; n <= 6; ++n)
    cluster.register_instance(static_cast<std::size_t>(n % 3), "s", "1.1.1." + std::to_string(n));
  cluster.run(2s);
  auto all = cluster.shown(0, "s");
  cluster.isolate(0);
  for (int i = 0; i < 20; ++i) {
    cluster.run(5s);
    for (int n = 1; n <= 6; ++n)
      CHECK(cluster.beat(n <= 3 ? 0 : 1 + static_cast<std::size_t>(n % 2), "s",
                         "1.1.1." + std::to_string(n)));
  }
  cluster.register_instance(0, "s", "1.1.1.7");
  cluster.register_instance(1, "s", "1.1.1.8");
  cluster.net->heal();
  cluster.run(5s);
  CHECK(cluster.all_show("s", all + " 1.1.1.7+ 1.1.1.8+"));
  CHECK(cluster.agree());
}

TEST_CASE("a client that moves to another node leaves no duplicate behind") {
  running_cluster cluster;
  auto a = cluster.connect(2);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(3s);
  cluster.crash(2);
  cluster.run(2s);
  auto b = cluster.connect(0);
  cluster.publish(b, "s", "2.2.2.2");
  cluster.run(2s);
  for (std::size_t i = 0; i < 2; ++i)
    CHECK(cluster.nodes[i].context->cluster->replicas.alive() == 1);
  cluster.withdraw(b, "s");
  cluster.run(2s);
  CHECK(cluster.all_show("s", ""));
}

TEST_CASE("a node that crashes repeatedly doesn't keep the clients of its first process run") {
  running_cluster cluster;
  auto a = cluster.connect(2);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(3s);
  for (int i = 0; i < 3; ++i) {
    cluster.crash(2);
    cluster.run(1s);
    cluster.start(2);
    cluster.run(6s);
  }
  CHECK(cluster.all_show("s", ""));
}

TEST_CASE("a node that was paused is not ready before it has loaded the data again") {
  running_cluster cluster;
  cluster.register_instance(0, "s", "1.1.1.1");
  auto a = cluster.connect(1);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(2s);
  cluster.sched.clock().advance_time(
    40s); // at the same time, so that no node has more data than another
  cluster.settle();
  CHECK_FALSE(cluster.ready(0));
  REQUIRE(cluster.run_until([&] { return cluster.all_ready(); }, 5s));
  CHECK(cluster.all_show("s", "1.1.1.1+ 2.2.2.2+"));
}

TEST_CASE("a node that was paused keeps the instances of clients that have left it meanwhile") {
  running_cluster cluster;
  cluster.peer_ip = "2.2.2.2";
  auto moves = cluster.connect(1), dies = cluster.connect(1);
  cluster.publish(moves, "moves", "2.2.2.2");
  cluster.publish(dies, "dies", "3.3.3.3");
  cluster.run(2s);
  cluster.sched.clock().advance_time(3s);
  cluster.disconnect(moves);
  cluster.disconnect(dies);
  cluster.run(1s);
  CHECK(cluster.all_show("moves", "2.2.2.2+"));
  auto moved = cluster.connect(0);
  cluster.publish(moved, "moves", "2.2.2.2");
  cluster.run(cluster.node_options.cluster.dead_clients_after);
  CHECK(cluster.all_show("moves", "2.2.2.2+"));
  CHECK(cluster.all_show("dies", ""));
  cluster.disconnect(moved);
  cluster.run(1100ms);
  CHECK(cluster.all_show("moves", ""));
}

TEST_CASE("a node in a minority keeps serving when its only gRPC client falls silent") {
  running_cluster cluster;
  auto a = cluster.connect(1);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.register_instance(1, "beats", "3.3.3.3");
  cluster.run(2s);
  cluster.isolate(1);
  a.link->of.reset();
  for (int i = 0; i < 8; ++i) {
    CHECK(cluster.beat(1, "beats", "3.3.3.3"));
    cluster.run(5s);
    CHECK(cluster.ready(1));
    CHECK(cluster.shown(1, "beats") == "3.3.3.3+");
  }
  CHECK(why_no_empty_list(*cluster.nodes[1].context) == obstacle::cut_off);
  auto b = cluster.connect(0);
  cluster.publish(b, "s", "2.2.2.2");
  cluster.run(2s);
  cluster.net->heal();
  REQUIRE(cluster.run_until(
    [&] { return why_no_empty_list(*cluster.nodes[1].context) == obstacle::none; }, 30s));
  CHECK(cluster.shown(1, "s") == "2.2.2.2+");
}

TEST_CASE("heartbeats that a node has refused don't count as missed") {
  running_cluster cluster;
  cluster.crash(1);
  cluster.crash(2);
  cluster.run(5s);
  cluster.register_instance(0, "s", "3.3.3.3");
  cluster.run(1s);
  cluster.nodes[0].context->sites.is_loading = true;
  cluster.run(40s);
  cluster.nodes[0].context->sites.is_loading = false;
  cluster.run(14s);
  CHECK(cluster.shown(0, "s") == "3.3.3.3+");
  cluster.run(3s);
  CHECK(cluster.shown(0, "s") == "3.3.3.3-");
}

TEST_CASE("a paused node that finds no other member soon serves again, with full leases") {
  running_cluster cluster;
  cluster.crash(0);
  cluster.start(0);
  cluster.run(5s);
  cluster.register_instance(0, "s", "3.3.3.3");
  cluster.run(1s);
  SUBCASE("they have stopped") {
    cluster.crash(1);
    cluster.crash(2);
  }
  SUBCASE("they are silent") { cluster.isolate(0); }
  cluster.run(2s);
  cluster.stall(0);
  cluster.run(6s);
  cluster.resume(0);
  cluster.run(1s);
  CHECK_FALSE(cluster.ready(0));
  REQUIRE(cluster.run_until([&] { return cluster.ready(0); }, 12s));
  cluster.run(14s);
  CHECK(cluster.shown(0, "s") == "3.3.3.3+");
}

TEST_CASE("a node that is isolated from the others stays ready for its clients") {
  running_cluster cluster;
  auto a = cluster.connect(1);
  auto b = cluster.connect(1);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(2s);
  cluster.isolate(1);
  a.link->of.reset();
  for (int i = 0; i < 8; ++i) {
    cluster.run(5s);
    CHECK(cluster.ready(1));
  }
  CHECK(cluster.shown(1, "s").empty());
}

// --- what simulation found ---

TEST_CASE("heartbeats reach the responsible node even if the link to it is dead but seems open") {
  running_cluster cluster;
  auto ip = cluster.ip_of(1);
  cluster.register_instance(0, "s", ip);
  cluster.run(2s);
  cluster.cut_way(0, 1);
  auto lease = cluster.lease(1, "s", ip);
  REQUIRE(lease);
  for (int i = 0; i < 6; ++i) {
    cluster.run(5s);
    CHECK(cluster.beat(0, "s", ip));
    cluster.run(500ms);
    CHECK(cluster.now() - lease->renewed.load() <= 500ms);
  }
}

TEST_CASE("clients of a silent node that restarts have a full heartbeat term") {
  running_cluster cluster;
  auto ip = cluster.ip_of(0);
  cluster.register_instance(2, "s", ip);
  cluster.run(1s);
  cluster.isolate(2);
  cluster.run(9s);
  CHECK(cluster.beat(2, "s", ip));
  cluster.run(2s);
  cluster.net->heal();
  cluster.crash(2);
  cluster.start(2);
  cluster.run(4s);
  CHECK(cluster.all_show("s", ip + "+"));
  CHECK(cluster.beat(1, "s", ip));
  cluster.run(5s);
  CHECK(cluster.all_show("s", ip + "+"));
}

TEST_CASE("clients of a silent node are kept longer only until the node returns") {
  running_cluster cluster;
  auto ip = cluster.ip_of(2);
  cluster.register_instance(0, "s", ip);
  cluster.run(2s);
  cluster.isolate(2);
  cluster.run(20s);
  cluster.net->heal();
  cluster.run(40s); // the client is dead, and is not kept for 180 s
  CHECK(cluster.all_show("s", ""));
}

TEST_CASE("a removal with a fast clock doesn't undo later registrations") {
  simulated_cluster cluster(1);
  cluster.nodes[1].wall_offset_ms = 8'000;
  cluster.start_all();
  cluster.register_instance(1, "s", "1.1.1.1");
  cluster.run(2s);
  cluster.deregister(1, "s", "1.1.1.1");
  cluster.run(1s);
  cluster.register_instance(0, "s", "1.1.1.1");
  cluster.run(3s);
  CHECK(cluster.all_show("s", "1.1.1.1+"));
}

TEST_CASE("a new lease is not a heartbeat: other nodes get the time of the last one") {
  running_cluster cluster;
  auto ip = cluster.ip_of(1);
  auto registered_ms = cluster.now_ms();
  cluster.register_instance(0, "s", ip);
  cluster.run(2s);
  cluster.crash(1);
  cluster.run(5s);
  cluster.start(1);
  cluster.run(5s);
  for (std::size_t i = 0; i < cluster.nodes.size(); ++i) {
    auto lease = cluster.lease(i, "s", ip);
    REQUIRE(lease);
    CHECK(lease->renewed.load() <= at(registered_ms + 100));
  }
}

TEST_CASE("a node that starts late drops the data of a lost process run") {
  running_cluster cluster;
  auto a = cluster.connect(2);
  cluster.publish(a, "s", "2.2.2.2");
  cluster.run(3s);
  cluster.crash(2);
  cluster.crash(0);
  cluster.run(1s);
  cluster.start(2);
  cluster.run(2s);
  cluster.start(0);
  cluster.run(25s);
  CHECK(cluster.all_show("s", ""));
}

TEST_CASE("an isolated node doesn't remove clients whose heartbeats it can't receive") {
  running_cluster cluster;
  std::vector<std::string> ips;
  for (std::size_t i = 0; i < 3; ++i)
    ips.push_back(cluster.ip_of(i));
  for (auto& ip : ips)
    cluster.register_instance(0, "s", ip);
  cluster.run(2s);
  auto all = cluster.shown(0, "s");
  cluster.isolate(0);
  for (int i = 0; i < 100; ++i) {
    if (i == 70)
      cluster.net->heal();
    if (i % 5 == 0)
      for (auto& ip : ips)
        CHECK(cluster.beat(1, "s", ip));
    cluster.run(1s);
    CHECK(cluster.all_show("s", all));
  }
  cluster.run(35s);
  CHECK(cluster.all_show("s", ""));
}

TEST_CASE("an isolated node removes nothing, and its dead instances don't return to the others") {
  simulated_cluster cluster(1);
  cluster.node_options.cluster.silent_clients_after = 36s;
  cluster.node_options.cluster.tombstone_term = 10s;
  cluster.start_all();
  cluster.register_instance(0, "s", "1.1.1.1");
  auto client = cluster.connect(1);
  cluster.publish(client, "s", "2.2.2.2");
  cluster.run(2s);
  cluster.isolate(0);
  cluster.disconnect(client);
  cluster.run(100s);
  CHECK(cluster.shown(0, "s") == "1.1.1.1+ 2.2.2.2+");
  cluster.net->heal();
  cluster.after_step = [&] { REQUIRE((cluster.shown(1, "s") + cluster.shown(2, "s")).empty()); };
  cluster.run(10s);
  CHECK(cluster.all_show("s", ""));
}

TEST_CASE("in a cluster of two, a node removes the clients of a silent one after 180 s") {
  running_cluster cluster(1, 2);
  auto ip = cluster.ip_of(0);
  cluster.register_instance(0, "s", ip);
  auto client = cluster.connect(1);
  cluster.publish(client, "s", "2.2.2.2");
  cluster.run(2s);
  cluster.isolate(0);
  cluster.run(175s);
  CHECK(cluster.shown(0, "s") == ip + "+ 2.2.2.2+");
  cluster.run(15s);
  CHECK(cluster.shown(0, "s").empty());
}

TEST_CASE("clients that send heartbeats to a silent node have a full term when it returns") {
  running_cluster cluster;
  auto ip = cluster.ip_of(1);
  cluster.register_instance(1, "s", ip);
  cluster.run(2s);
  cluster.isolate(0);
  CHECK(cluster.beat(0, "s", ip));
  for (int i = 0; i < 11; ++i) { // the responsible node has received no heartbeat for 13 s
    cluster.run(1s);
    if (i % 5 == 4)
      CHECK(cluster.beat(0, "s", ip));
  }
  cluster.net->heal();
  for (int i = 0; i < 20; ++i) {
    cluster.run(1s);
    CHECK(cluster.all_show("s", ip + "+"));
    if (i % 5 == 3)
      CHECK(cluster.beat(0, "s", ip));
  }
}

TEST_CASE("a responsible node corrects its own wrong report on all nodes") {
  running_cluster cluster;
  auto ip = cluster.ip_of(1);
  cluster.register_instance(0, "s", ip);
  cluster.run(2s);
  auto lease = cluster.lease(0, "s", ip);
  for (int i = 0; i < 16; ++i) { // node 0 receives heartbeats, but the responsible node doesn't
    cluster.run(1s);
    lease->renewed = cluster.now();
  }
  cluster.run(1s);
  CHECK(cluster.all_show("s", ip + "+"));
}

TEST_CASE("nodes accept reports about a member's new process run") {
  running_cluster cluster;
  cluster.crash(1);
  cluster.run(1s);
  cluster.cut(0, 1);
  cluster.start(1);
  cluster.run(20s);
  for (auto& x : cluster.nodes)
    CHECK(x.context->cluster->now()->ring().ring().size() == 3);
}

TEST_CASE("in a slow network, nodes don't keep a lost member alive through each other's reports") {
  running_cluster cluster(1, 5);
  cluster.net->now.delay_min_ms = cluster.net->now.delay_max_ms = 900;
  cluster.run(5s);
  cluster.isolate(4);
  cluster.run(16s);
  for (std::size_t i = 0; i < 4; ++i)
    CHECK(cluster.nodes[i].context->cluster->now()->ring().ring().size() == 4);
}

TEST_CASE("a registration right after a removal at another node wins") {
  for (std::size_t removes : {0, 2}) {
    simulated_cluster cluster(1);
    cluster.start_all();
    cluster.register_instance(1, "s", "1.1.1.1");
    cluster.run(2s);
    cluster.deregister(removes, "s", "1.1.1.1");
    cluster.settle();
    cluster.register_instance(2 - removes, "s", "1.1.1.1");
    cluster.run(3s);
    CHECK(cluster.all_show("s", "1.1.1.1+"));
  }
}

TEST_CASE("a removal right after a registration wins, also at another node") {
  for (std::size_t removes : {0, 1, 2}) {
    simulated_cluster cluster(1);
    cluster.start_all();
    cluster.register_instance(0, "s", "1.1.1.1");
    cluster.settle();
    cluster.deregister(removes, "s", "1.1.1.1");
    cluster.run(3s);
    CHECK(cluster.all_show("s", ""));
  }
}

TEST_SUITE_END();
