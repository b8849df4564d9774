// Records that a node can't list, lists that differ from their records, and ends that are wrong.
#include "actors/cluster/replication.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("record repair");

using namespace nacre;
using namespace nacre::test;

namespace {

/// One instance over HTTP and one over gRPC, both registered at the first node.
struct two_instances : simulated_cluster {
  two_instances() : simulated_cluster(1) { start_all(); }

  void register_both() {
    register_instance(0, "s", "1.1.1.1");
    provider = connect(0);
    publish(provider, "s", "2.2.2.2");
    run(2s);
  }

  service_view_ptr view(std::size_t i) const {
    return nodes[i].context->naming.directory.find(key("s")->view());
  }
  service_actor service(std::size_t i) const {
    return nodes[i].context->naming.directory.find_actor(key("s")->view());
  }

  client provider;
  const std::string both = "1.1.1.1+ 2.2.2.2+";
};

} // namespace

TEST_CASE("a node hides ephemeral instances until it learns that the service is not persistent") {
  two_instances x;
  x.register_instance(0, "s", "3.3.3.3", {}, false);
  x.run(1s);
  x.nodes[2].disk->fails_write = [](disk_write) { return true; };
  x.deregister(0, "s", "3.3.3.3", false);
  x.run(3s);
  x.register_both();
  auto& behind = *x.nodes[2].context;
  REQUIRE(x.shown(2, "s") == "3.3.3.3+");
  CHECK(x.shown(1, "s") == x.both);
  CHECK(behind.naming.hidden_publications == 2);
  auto expected = x.both;
  SUBCASE("nothing else happens") {}
  SUBCASE("the service fails") { caf::anon_send_exit(x.service(2), caf::exit_reason::kill); }
  SUBCASE("the shards fail") {
    for (auto& shard : behind.naming.shards)
      caf::anon_send_exit(shard.get(), caf::exit_reason::kill);
  }
  SUBCASE("that node refuses a repeated registration") {
    auto write = x.register_instance(2, "s", "1.1.1.1");
    x.run(100ms);
    CHECK(write.code() == ec::kind_conflict);
  }
  SUBCASE("a client leaves") {
    x.disconnect(x.provider);
    expected = "1.1.1.1+";
  }
  x.run(2s);
  x.nodes[2].disk->fails_write = nullptr;
  x.run(3s);
  CHECK(x.all_show("s", expected));
  CHECK(behind.naming.hidden_publications == 0);
}

TEST_CASE("a node at its limit of services takes those of other nodes, but no new ones") {
  simulated_cluster x(1);
  x.node_options.limits.services_max = 1;
  x.start(2);
  x.node_options.limits.services_max = 10;
  x.start(0);
  x.start(1);
  x.run(6s);
  x.register_instance(2, "first", "1.1.1.1");
  x.run(1s);
  x.register_instance(0, "ephemeral", "1.1.1.1");
  x.register_instance(0, "persistent", "1.1.1.1", {}, false);
  auto refused = x.register_instance(2, "new", "1.1.1.1");
  x.run(2s);
  CHECK(x.all_show("ephemeral", "1.1.1.1+"));
  CHECK(x.all_show("persistent", "1.1.1.1+"));
  CHECK(refused.code() == ec::limit_reached);
  CHECK(x.all_show("new", ""));
}

TEST_CASE("records and lists have the same sums once all changes have arrived") {
  two_instances x;
  x.register_both();
  x.register_instance(0, "persistent", "3.3.3.3", {}, false);
  SUBCASE("clients register the same again") {
    x.register_instance(1, "s", "1.1.1.1");
    x.publish(x.provider, "s", "2.2.2.2");
  }
  SUBCASE("a client changes its instance") { x.publish(x.provider, "s", "4.4.4.4"); }
  SUBCASE("a client leaves") { x.disconnect(x.provider); }
  SUBCASE("the service fails") { caf::anon_send_exit(x.service(1), caf::exit_reason::kill); }
  x.run(3s);
  for (auto& node : x.nodes) {
    auto& of_lists = node.context->naming.directory.sums();
    CHECK(of_lists.differences(node.context->cluster->replicas.sums()).none());
    CHECK(of_lists.differences({}).count() == 1);
  }
}

TEST_CASE("a list that has lost instances is repaired") {
  two_instances x;
  x.register_both();
  for (std::size_t i = 0; i < 2; ++i)
    x.view(i)->publications.for_each([&](const publication_ptr& one) {
      caf::anon_send(x.service(i), client_deregister_service{one->lease, {}, nullptr});
    });
  x.settle();
  REQUIRE(x.shown(0, "s").empty());
  x.run(6s);
  CHECK(x.all_show("s", x.both));
}

TEST_CASE("a list that has kept instances is repaired") {
  two_instances x;
  x.register_both();
  auto before = std::array{x.view(0), x.view(1)};
  x.deregister(0, "s", "1.1.1.1");
  SUBCASE("of a closed connection") { x.disconnect(x.provider); }
  SUBCASE("of an open connection") { x.withdraw(x.provider, "s"); }
  x.run(2s);
  for (std::size_t i = 0; i < 2; ++i)
    before[i]->publications.for_each([&](const publication_ptr& one) {
      caf::anon_send(x.service(i), client_register_service{one, {}});
    });
  x.settle();
  REQUIRE(x.shown(0, "s") == x.both);
  x.run(6s);
  CHECK(x.all_show("s", ""));
}

TEST_CASE("a node contradicts the removal of its own living connection") {
  two_instances x;
  x.register_both();
  auto& peer = *x.nodes[1].context;
  auto known = peer.cluster->replicas.find(
    {x.provider.connection->info.id, 0, client_kind::remote_connection}, x.key("s")->view());
  REQUIRE(known);
  auto removal = record_of(*peer.cluster->now(), *known, x.now());
  removal.summary.state = record_state::removed;
  removal.summary.version = peer.clock.common.next(x.now());
  dispatch_records(*x.nodes[0].context, x.nodes[2].address, {removal}, nullptr);
  dispatch_records(peer, x.nodes[2].address, {removal}, nullptr);
  dispatch_records(*x.nodes[2].context, x.nodes[0].address, {removal}, nullptr);
  x.after_step = [&] { REQUIRE(x.shown(1, "s") == x.both); };
  x.run(2s);
  CHECK(x.all_show("s", x.both));
  CHECK(x.agree());
}

TEST_CASE("a stopped member's wrong clock doesn't help a second one to move the time") {
  two_instances x;
  x.nodes[2].wall_offset_ms = 600'000;
  x.run(3s);
  x.leave(2);
  x.nodes[1].wall_offset_ms = 300'000;
  x.run(3s);
  CHECK(abs(x.nodes[0].context->next_ref_time() - x.nodes[0].context->clock.wall()) < 1s);
}

TEST_CASE("a registration that a moved client has replaced doesn't return with its hanging node") {
  two_instances x;
  x.register_both();
  x.deregister(0, "s", "1.1.1.1");
  x.run(2s);
  x.stall(0);
  x.disconnect(x.provider);
  SUBCASE("it moves before the node counts as down") { x.run(1s); }
  SUBCASE("it moves afterwards") { x.run(15s); }
  auto moved = x.connect(1);
  x.publish(moved, "s", "2.2.2.2");
  x.run(1s);
  x.withdraw(moved, "s");
  x.run(12s);
  x.after_step = [&] { REQUIRE((x.shown(1, "s") + x.shown(2, "s")).empty()); };
  x.run(1s);
  x.resume(0);
  x.run(8s);
  CHECK(x.all_show("s", ""));
}

TEST_CASE("a starting node gets what a peer accepted after the snapshot, but before its link") {
  for (auto late = 0ms; late < 2s; late += 200ms) {
    CAPTURE(late.count());
    two_instances x;
    x.leave(1);
    x.net->now.delay_min_ms = x.net->now.delay_max_ms = 200;
    x.cut(1, 2);
    x.start(1);
    std::vector<simulated_cluster::client> providers;
    for (auto passed = 0ms; !x.ready(1); passed += x.step_length) {
      REQUIRE(passed < 10s);
      if (passed == late)
        x.net->heal();
      auto ip = "2.2.2." + std::to_string(providers.size());
      x.publish(providers.emplace_back(x.connect(2)), "s", ip);
      x.run(x.step_length);
    }
    x.net->now = {};
    x.net->heal();
    auto peer = x.nodes[1].context->cluster->peers.find(x.nodes[2].address);
    REQUIRE(x.run_until([&] { return peer->open(); }, 5s));
    x.run(1s);
    CHECK(x.view(1)->publications.size() == providers.size());
  }
}

TEST_CASE("in a large service, a returning client replaces only its own registration") {
  two_instances x;
  constexpr std::size_t clients = 80;
  std::vector<simulated_cluster::client> lost;
  for (std::size_t i = 0; i < clients; ++i)
    x.publish(lost.emplace_back(x.connect(0)), "s", "2.2.2." + std::to_string(i));
  x.run(2s);
  x.crash(0);
  x.run(3s);
  auto moved = x.connect(1);
  x.publish(moved, "s", "2.2.2.7");
  x.run(100ms);
  for (std::size_t i : {1, 2}) {
    CHECK(x.view(i)->publications.size() == clients);
    CHECK_FALSE(
      x.view(i)->publication_of({lost[7].connection->info.id, 0, client_kind::remote_connection}));
  }
}

TEST_CASE("an earlier registration of the same address doesn't replace that of a crashed node") {
  two_instances x;
  auto earlier = x.connect(1);
  x.publish(earlier, "s", "2.2.2.2");
  x.run(1s);
  x.register_both();
  x.crash(0);
  x.run(2s);
  x.disconnect(earlier);
  x.run(6s);
  CHECK(x.all_show("s", x.both));
}

TEST_CASE("a batch is replaced by most of its instances, but not by one of them") {
  two_instances x;
  auto batch = [](int count) {
    instance_list all(static_cast<std::size_t>(count));
    for (auto& one : all)
      one.ip = "2.2.2." + std::to_string(count--);
    return all;
  };
  x.provider = x.connect(0);
  x.publish(x.provider, "s", batch(3));
  x.run(2s);
  bool is_down_first = false;
  SUBCASE("before its node is down") {}
  SUBCASE("afterwards") { is_down_first = true; }
  if (is_down_first)
    x.leave(0);
  auto other = x.connect(1);
  x.publish(other, "s", batch(1));
  x.run(1s);
  x.withdraw(other, "s");
  if (!is_down_first)
    x.leave(0);
  x.run(6s);
  CHECK(x.all_show("s", "2.2.2.1+ 2.2.2.2+ 2.2.2.3+"));
  x.publish(other, "s", batch(2));
  x.run(2s);
  CHECK(x.all_show("s", "2.2.2.1+ 2.2.2.2+"));
}

TEST_CASE("a node that was cut off with its client doesn't vouch for the silent connection") {
  two_instances x;
  x.register_both();
  x.deregister(0, "s", "1.1.1.1");
  x.run(2s);
  x.isolate(0);
  auto moved = x.connect(1);
  x.publish(moved, "s", "2.2.2.2");
  x.run(1s);
  x.withdraw(moved, "s");
  x.provider.link->of.reset();
  x.run(13s);
  x.net->heal();
  x.after_step = [&] { REQUIRE(x.shown(1, "s").empty()); };
  x.run(20s);
}

TEST_CASE("heartbeats that have waited for a paused node don't bring back dead instances") {
  two_instances x;
  x.stall(2);
  for (int i = 0; i < 9; ++i)
    x.register_instance(0, "s", "1.1.1." + std::to_string(i));
  x.run(1s);
  for (int i = 0; i < 9; ++i)
    x.beat(0, "s", "1.1.1." + std::to_string(i));
  x.run(2s);
  x.isolate(2);
  x.run(200s);
  x.net->heal();
  x.resume(2);
  x.after_step = [&] { REQUIRE(x.shown(0, "s").empty()); };
  x.run(15s);
  CHECK(x.all_show("s", ""));
}

TEST_CASE("a subscriber with a later time gets its list when the nodes take over that time") {
  two_instances x;
  x.isolate(2);
  x.crash(2);
  x.nodes[2].wall_offset_ms = 3'600'000;
  x.start(2);
  x.register_both();
  REQUIRE(x.run_until([&] { return x.ready(2); }, 30s));
  auto caller = x.connect(0);
  auto& known = caller.link->pushed["s"] = {to_ms(x.nodes[2].context->next_ref_time()), "9.9.9.9"};
  x.subscribe(caller, "s");
  x.run(2s);
  REQUIRE(known.second == "9.9.9.9");
  x.net->heal();
  x.run(6s);
  CHECK(known.second == "1.1.1.1 2.2.2.2");
}

TEST_SUITE_END();
