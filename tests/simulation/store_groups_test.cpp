// Nodes without data, and nodes with the data of another group: who founds a group, and who serves.
#include <doctest/doctest.h>

#include "actors/cluster/client_loads.hpp"
#include "actors/tables/store_standing.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/content_cluster.hpp"

TEST_SUITE_BEGIN("store groups");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

class group_cluster : public content_cluster {
public:
  explicit group_cluster(std::size_t count = 3) : content_cluster(1, count) { sizes = {}; }

  std::string state_of(std::size_t i) const {
    return std::string(row_of(view_of(i).standing).name);
  }

  bool becomes(std::size_t i, std::string_view state) {
    return run_until([&] { return is_reliable(i) && state_of(i) == state; }, 60s);
  }

  ec publish(std::size_t i, std::string content) {
    configs::publish x;
    x.key = key_of(0);
    x.content = std::move(content);
    auto write = request_change(*nodes[i].context, replicated::change_config{std::move(x)});
    REQUIRE(run_until([&] { return write.done(); }, 5s));
    return write.code();
  }

  void start_with_data() {
    start_all();
    REQUIRE(publish(0, "1") == ec::none);
    run(2s);
  }

  void restart(std::size_t i) {
    crash(i);
    start(i);
  }

  void wipe(std::initializer_list<std::size_t> all) {
    for (auto i : all) {
      crash(i);
      lose_disk(i);
    }
    run(2s); // a leader without a majority steps down
  }

  /// Runs a node without members, so that it has a group of its own, and stops it.
  void run_alone(std::size_t i, bool with_data) {
    start(i, {i});
    REQUIRE(becomes(i, "current"));
    if (with_data)
      REQUIRE(publish(i, "alone") == ec::none);
    run(2s);
    crash(i);
  }

  /// The same, to remove the configuration.
  void remove_alone(std::size_t i) {
    start(i, {i});
    REQUIRE(becomes(i, "current"));
    configs::remove x;
    x.key = key_of(0);
    auto write = request_change(*nodes[i].context, replicated::change_config{std::move(x)});
    REQUIRE(run_until([&] { return write.done(); }, 5s));
    crash(i);
  }

  /// Nodes 1 and 2 form an empty group, and then see the data of node 0, which crashes.
  void let_empty_group_meet_data() {
    start_with_data();
    crash(0);
    wipe({1, 2});
    start(1, {1, 2});
    start(2, {1, 2});
    REQUIRE(becomes(1, "current"));
    list(1, {});
    list(2, {});
    start(0);
    CHECK(becomes(0, "majority-lost"));
    run(15s);
    crash(0);
  }

  /// Fails as soon as one of these nodes serves configurations.
  void run_without_serving(std::initializer_list<std::size_t> all, milliseconds span) {
    auto serves = [&](std::size_t i) { return serves_configs(i); };
    CHECK_FALSE(run_until([&] { return std::ranges::any_of(all, serves); }, span));
  }

  bool sends_clients_to(std::size_t from, std::size_t to) {
    return std::ranges::count(nodes_for_clients(*nodes[from].context), nodes[to].address,
                              &node_load::address)
           > 0;
  }
};

} // namespace

TEST_CASE("empty nodes that have seen data found no group, until an operator gives that data up") {
  group_cluster cluster;
  cluster.spelled[{1, 0}] = cluster.spelled[{2, 0}] = "first:8848";
  cluster.net->spellings["first:8848"] = cluster.nodes[0].address;
  cluster.start_with_data();
  cluster.wipe({1, 2});
  cluster.start(1);
  cluster.start(2);
  REQUIRE(cluster.becomes(0, "majority-lost"));
  cluster.run(2s);
  captured_log log;
  cluster.crash(0);
  cluster.run_without_serving({1, 2}, 40s);

  cluster.crash(1);
  cluster.crash(2);
  for (std::size_t i : {1, 2}) { // an ordered start
    cluster.start(i);
    REQUIRE(cluster.becomes(i, "waiting"));
    CHECK(cluster.view_of(i).standing_text.find("first:8848, which may have some")
          != std::string::npos);
  }
  cluster.run_without_serving({1, 2}, 40s);
  CHECK(log.count("store-group-created") == 0);

  SUBCASE("the member returns without data") {
    cluster.lose_disk(0);
    cluster.start(0);
  }
  SUBCASE("it is no longer listed") {
    cluster.list(1, {1, 2});
    cluster.list(2, {1, 2});
  }
  CHECK(cluster.becomes(1, "current"));
  CHECK(cluster.becomes(2, "current"));
}

TEST_CASE("empty nodes found no group beside a silent member, and get its data when it starts") {
  for (std::size_t silent : {0, 2}) {
    CAPTURE(silent);
    group_cluster cluster;
    cluster.run_alone(silent, true);
    captured_log log;
    auto other = 2 - silent;
    cluster.start(1);
    cluster.start(other);
    cluster.run_without_serving({1, other}, 90s);
    CHECK(log.count("store-group-created") == 0);
    for (auto i : {std::size_t{1}, other}) {
      CHECK(cluster.is_reliable(i));
      CHECK(cluster.view_of(i).standing_text
            == "it has no data, and waits for " + cluster.nodes[silent].address
                 + ", which may have some");
    }
    cluster.after_step = [&] {
      for (std::size_t i = 0; i < 3; ++i)
        REQUIRE((!cluster.serves_configs(i) || cluster.named_at(i).size() == 1));
    };
    cluster.start(silent);
    for (std::size_t i = 0; i < 3; ++i)
      CHECK(cluster.becomes(i, "current"));
  }
}

TEST_CASE("empty nodes whose lists differ in size found one group") {
  using lists = std::vector<std::vector<std::size_t>>;
  for (auto& all : {lists{{0, 1, 2}, {0, 1}, {0, 1, 2}}, lists{{0, 1}, {0, 1, 2}, {0, 1, 2}},
                    lists{{0, 1, 2}, {0, 1, 2}, {0, 1, 2, 3}, {0, 1, 2, 3}}}) {
    CAPTURE(all[0].size());
    CAPTURE(all[1].size());
    group_cluster cluster(all.size());
    captured_log log;
    for (std::size_t i = 0; i < all.size(); ++i) { // each starts when the previous one is ready
      cluster.start(i, all[i]);
      REQUIRE(cluster.run_until([&] { return cluster.is_reliable(i); }, 60s));
    }
    REQUIRE(cluster.becomes(0, "current"));
    REQUIRE(cluster.publish(0, "1") == ec::none);
    for (std::size_t i = 0; i < all.size(); ++i)
      cluster.list(i, {});
    for (std::size_t i = 0; i < all.size(); ++i) {
      CHECK(cluster.becomes(i, "current"));
      CHECK(cluster.run_until([&] { return cluster.view_of(i).voter_count == all.size(); }, 20s));
      CHECK(cluster.run_until([&] { return cluster.named_at(i).size() == 1; }, 2s));
    }
    CHECK(log.count("store-group-created") == 1);
  }
}

TEST_CASE("nodes whose settings name a database found no group, but join one") {
  group_cluster cluster;
  cluster.run_alone(2, true);
  auto with_data = cluster.nodes[2].disk;
  cluster.lose_disk(2);
  cluster.prepare_node = [&](std::size_t i) {
    cluster.nodes[i].context->store.only_joins = cluster.nodes[i].disk != with_data;
  };
  captured_log log;
  for (std::size_t i : {0, 1, 2})
    cluster.start(i);
  cluster.run_without_serving({0, 1, 2}, 60s);
  cluster.crash(2);
  cluster.nodes[2].disk = with_data;
  cluster.start(2);
  for (std::size_t i : {0, 1}) {
    CHECK(cluster.becomes(i, "current"));
    CHECK(cluster.named_at(i).size() == 1);
  }
  CHECK(log.count("store-group-created") == 0);
}

TEST_CASE("a new node doesn't count a node that waits for data") {
  for (std::size_t waits : {1, 2}) {
    group_cluster cluster;
    cluster.start_with_data();
    cluster.wipe({1, 2});
    cluster.start(waits);
    cluster.run(5s);
    captured_log log;
    cluster.crash(0);
    cluster.start(3 - waits);
    cluster.run_without_serving({1, 2}, 40s);
    CHECK(log.count("store-group-created") == 0);
  }
}

TEST_CASE("a node that waits for data stays out of the empty group of a new majority") {
  group_cluster cluster(5);
  cluster.start_with_data();
  cluster.wipe({1, 2, 3, 4});
  cluster.start(4);
  cluster.run(5s);
  cluster.crash(0);
  captured_log log;
  for (std::size_t i : {1, 2, 3})
    cluster.start(i, {1, 2, 3, 4});
  REQUIRE(cluster.becomes(1, "current"));
  cluster.run_without_serving({4}, 20s);
  CHECK(log.count("store-group-left") == 0);
  REQUIRE(cluster.publish(1, "2") == ec::none);
  CHECK(cluster.becomes(4, "current"));
}

TEST_CASE("an empty group gives way to a member with data, also if that has no leader") {
  group_cluster cluster;
  cluster.let_empty_group_meet_data();
  cluster.run_without_serving({1, 2}, 20s);
  auto write = cluster.register_instance(1, "p", "10.9.9.9", {}, false);
  cluster.run(5s);
  CHECK(write.code() == ec::unavailable);
}

TEST_CASE("an empty group that has given way doesn't return with a restart") {
  group_cluster cluster;
  cluster.let_empty_group_meet_data();
  cluster.restart(1);
  cluster.restart(2);
  cluster.run_without_serving({1, 2}, 40s);
}

TEST_CASE("a node that starts with other members keeps its group of one only if that has data") {
  group_cluster cluster;
  bool keeps_data = false;
  SUBCASE("nothing was written") { cluster.run_alone(0, false); }
  SUBCASE("it has data") { cluster.run_alone(0, keeps_data = true); }
  SUBCASE("a removal has found nothing") {
    cluster.run_alone(0, false);
    cluster.remove_alone(0);
  }
  cluster.start(0);
  if (!keeps_data)
    cluster.run_without_serving({0}, 20s);
  CHECK(cluster.becomes(0, keeps_data ? "current" : "waiting"));
  cluster.start(1);
  if (!keeps_data)
    cluster.start(2);
  REQUIRE(cluster.becomes(1, "current"));
  CHECK(cluster.named_at(1).empty() != keeps_data);
}

TEST_CASE("a node that starts with other members keeps the history of removed configurations") {
  group_cluster cluster;
  cluster.run_alone(0, true);
  cluster.remove_alone(0);
  cluster.start(0);
  CHECK(cluster.becomes(0, "current"));
}

TEST_CASE("a node whose cluster has continued without it serves nothing, and gets no clients") {
  group_cluster cluster;
  cluster.start_with_data();
  cluster.crash(2);
  cluster.wipe({0, 1});
  cluster.run_alone(0, true); // like a restore
  cluster.start(0);
  cluster.start(1);
  REQUIRE(cluster.becomes(1, "current"));
  cluster.start(2);
  cluster.run_without_serving({2}, 40s);
  CHECK(cluster.state_of(2) == "outdated");
  CHECK(cluster.serves_configs(0));
  CHECK_FALSE(cluster.sends_clients_to(0, 2));
  cluster.crash(0);
  cluster.run_without_serving({2}, 40s);
}

TEST_CASE("a stray node gets no clients, and takes no other node out of service") {
  group_cluster cluster;
  cluster.start_with_data();
  cluster.wipe({2});
  cluster.isolate(2);
  cluster.run_alone(2, true);
  cluster.net->heal();
  cluster.start(2);
  REQUIRE(cluster.becomes(2, "outnumbered"));
  REQUIRE(cluster.becomes(0, "separate"));
  cluster.run(3s);
  CHECK(cluster.sends_clients_to(0, 1));
  CHECK_FALSE(cluster.sends_clients_to(0, 2));
  cluster.crash(1);
  CHECK_FALSE(cluster.run_until([&] { return !cluster.serves_configs(0); }, 40s));
  cluster.restart(0); // as in an ordered start, it knows only the stray node
  CHECK(cluster.becomes(0, "outnumbered"));
  cluster.run(10s);
  CHECK(cluster.serves_configs(0));
}

TEST_CASE("a node with more changes than its leader takes only itself out of service") {
  group_cluster cluster;
  cluster.start_all();
  cluster.register_instance(0, "p", "10.9.9.0", {}, false);
  cluster.run(2s);
  std::shared_ptr<memory_disk> copies[] = {std::make_shared<memory_disk>(*cluster.nodes[0].disk),
                                           std::make_shared<memory_disk>(*cluster.nodes[1].disk)};
  for (int i = 1; i < 20; ++i)
    cluster.register_instance(0, "p", "10.9.9." + std::to_string(i), {}, false);
  cluster.run(3s);
  for (std::size_t i : {0, 1, 2})
    cluster.crash(i);
  for (std::size_t i : {0, 1}) {
    cluster.nodes[i].disk = copies[i];
    cluster.start(i);
  }
  REQUIRE(cluster.becomes(0, "current"));
  REQUIRE(cluster.becomes(1, "current"));
  auto stops_serving = [&] { return cluster.state_of(0) != "current"; };
  cluster.start(2);
  CHECK_FALSE(cluster.run_until(stops_serving, 20s));
  CHECK(cluster.state_of(2) == "diverged");
  cluster.crash(1); // without a leader, a node compares itself with all members
  CHECK_FALSE(cluster.run_until(stops_serving, 20s));
}

TEST_CASE("a node refuses a write that may have waited while it was paused") {
  bool was_paused = false;
  group_cluster cluster;
  cluster.prepare_node = [&](std::size_t i) {
    cluster.nodes[i].context->work.was_paused = [&] { return was_paused; };
  };
  cluster.start_with_data();
  was_paused = true;
  CHECK(cluster.publish(1, "2") == ec::unavailable);
  was_paused = false;
  CHECK(cluster.publish(1, "3") == ec::none);
}

TEST_SUITE_END();
