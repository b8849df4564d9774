// How nodes find and fetch the contents of configurations that they lack, one situation at a time.
#include <doctest/doctest.h>

#include "actors/connections/draining.hpp"
#include "tests/kit/broken_rule.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/content_cluster.hpp"

TEST_SUITE_BEGIN("store contents");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

struct stocked_cluster : content_cluster {
  static constexpr std::size_t stock = 12;

  explicit stocked_cluster(std::size_t count = 3) : content_cluster(1, count) {
    node_options.configs.cache_bytes_max = 0;
  }

  static std::string text_of(std::size_t key) {
    return std::string(400, static_cast<char>('a' + key));
  }

  ec publish(std::size_t at, std::size_t key, std::string content) {
    configs::publish x;
    x.key = key_of(key);
    x.content = std::move(content);
    auto write = request_change(*nodes[at].context, replicated::change_config{std::move(x)});
    REQUIRE(run_until([&] { return write.done(); }, 5s));
    return write.code();
  }

  /// Afterwards, the first contents are no longer in the log.
  void fill(std::size_t at) {
    for (std::size_t key = 0; key < stock; ++key)
      REQUIRE(publish(at, key, text_of(key)) == ec::none);
    run(1s);
    REQUIRE(nodes[at].disk->member().base.index > 0);
  }

  const config_version& version(std::size_t at, std::size_t key) const {
    return nodes[at].context->configs.table.find(key_of(key))->formal;
  }

  std::string read(std::size_t at, std::size_t key) const {
    auto content = read_content(*nodes[at].context, version(at, key));
    return content ? *content : "an error";
  }

  bool has_all(std::size_t i) const {
    auto all = named_at(i);
    return all.size() == stock && std::all_of(all.begin(), all.end(), [&](auto& x) {
             return is_on_disk(i, x.version());
           });
  }

  /// Starts a node with an empty disk that has room for the log only.
  void start_without_room(std::size_t i) {
    crash(i);
    lose_disk(i);
    nodes[i].disk->fails_write = [](disk_write what) { return what == disk_write::configs; };
    start(i);
  }

  bool drain_waits_for(std::size_t drained, std::size_t other) const {
    return std::ranges::any_of(progress_of_drain(*nodes[drained].context).obstacles, [&](auto& x) {
      return x.code == "data" && x.text.starts_with(nodes[other].address);
    });
  }
};

} // namespace

TEST_CASE("a node that can't write contents stays unready, and a drain waits for it") {
  stocked_cluster cluster;
  cluster.start_all();
  cluster.fill(0);
  cluster.start_without_room(2);
  cluster.run(70s);
  CHECK_FALSE(cluster.ready(2));
  CHECK_FALSE(cluster.view_of(2).ready);
  REQUIRE(cluster.view_of(0).incomplete_members.size() == 1);
  CHECK(cluster.view_of(0).incomplete_members[0].missing_contents > 0);
  CHECK(start_draining(*cluster.nodes[0].context, false).empty());
  CHECK(cluster.drain_waits_for(0, 2));
  cluster.nodes[2].disk->fails_write = nullptr;
  REQUIRE(cluster.run_until([&] { return cluster.is_reliable(2); }, 10s));
  CHECK(cluster.has_all(2));
  CHECK(cluster.run_until([&] { return !cluster.drain_waits_for(0, 2); }, 20s));
  CHECK(cluster.nodes[2].disk->configs().history(cluster.key_of(0), 0, 9).total == 1);
}

TEST_CASE("a node whose disk is full from the start stays unready") {
  stocked_cluster cluster;
  cluster.start_all();
  cluster.fill(0);
  cluster.start_without_room(2);
  cluster.nodes[2].disk->fails_write = [](disk_write) { return true; };
  cluster.after_step = [&] { REQUIRE_FALSE(cluster.is_reliable(2)); };
  cluster.run(90s);
}

TEST_CASE(
  "a node that was partitioned while it loaded contents is unready again until it has them") {
  stocked_cluster cluster;
  cluster.start_all();
  cluster.fill(0);
  cluster.net->now.delay_min_ms = cluster.net->now.delay_max_ms = 100;
  cluster.crash(2);
  cluster.lose_disk(2);
  cluster.start(2);
  REQUIRE(cluster.run_until([&] { return cluster.view_of(2).missing_contents > 5; }, 10s));
  cluster.isolate(2);
  cluster.run(20s);
  cluster.net->heal();
  REQUIRE(cluster.run_until([&] { return cluster.view_of(2).awaits_contents; }, 10s));
  cluster.run(500ms);
  REQUIRE_FALSE(cluster.has_all(2));
  auto is_back = [&] { return cluster.view_of(2).ready || cluster.view_of(0).voter_count == 3; };
  REQUIRE(cluster.run_until(is_back, 30s));
  CHECK(cluster.has_all(2));
}

TEST_CASE("publishing the same content again and again doesn't delay the history") {
  stocked_cluster cluster;
  cluster.start_all();
  cluster.fill(0);
  cluster.crash(2);
  cluster.lose_disk(2);
  cluster.start(2);
  for (auto& x : cluster.nodes) // no member could follow a log that is replaced at each step
    x.context->store.sizes.long_log_bytes = store_sizes{}.long_log_bytes;
  cluster.after_step = [&] {
    configs::publish x;
    x.key = cluster.key_of(5);
    x.content = cluster.text_of(5);
    request_change(*cluster.nodes[0].context, replicated::change_config{std::move(x)});
  };
  REQUIRE(cluster.run_until([&] { return cluster.is_reliable(2); }, 15s));
  CHECK(cluster.run_until([&] { return cluster.nodes[2].disk->configs().gap().empty(); }, 8s));
}

TEST_CASE("a drain waits while the other voters are no majority") {
  stocked_cluster cluster;
  cluster.start_all();
  cluster.leave(2);
  cluster.run(2s);
  auto& node = *cluster.nodes[1].context;
  REQUIRE(start_draining(node, false).empty());
  cluster.run(30s);
  CHECK(progress_of_drain(node).awaited
        == std::vector<std::string>{
          "enough other voters to be a majority without this node (10.0.0.3:8848 is down)"});
  cluster.start(2);
  CHECK(cluster.run_until([&] { return progress_of_drain(node).awaited.empty(); }, 10s));
  REQUIRE(start_draining(*cluster.nodes[2].context, true).empty());
  cluster.run(1s);
  CHECK_FALSE(progress_of_drain(node).awaited.empty());
}

TEST_CASE("a drain doesn't wait for a full disk if the other voters are a majority") {
  stocked_cluster cluster(5);
  cluster.start_all();
  cluster.nodes[4].disk->fails_write = [](disk_write) { return true; };
  cluster.fill(0);
  auto& node = *cluster.nodes[0].context;
  REQUIRE(start_draining(node, false).empty());
  CHECK(cluster.run_until([&] { return progress_of_drain(node).awaited.empty(); }, 15s));
}

TEST_CASE("three nodes without volumes can get a list of four before the fourth starts") {
  stocked_cluster cluster(4);
  for (std::size_t i : {0, 1, 2})
    cluster.start(i, {0, 1, 2});
  REQUIRE(cluster.run_until([&] { return cluster.is_reliable(0); }, 10s));
  cluster.run(5s);
  cluster.fill(0);
  for (std::size_t i = 0; i < 4; ++i) {
    if (cluster.up(i)) {
      cluster.announce_stop(i);
      cluster.leave(i);
    }
    cluster.lose_disk(i);
    cluster.start(i);
    REQUIRE(cluster.run_until(
      [&] { return cluster.is_reliable(i) && cluster.view_of(i).votes_here; }, 20s));
    CHECK(cluster.has_all(i));
  }
}

TEST_CASE("a node gets its vote only when it has the contents") {
  auto votes_early = [] {
    stocked_cluster cluster;
    cluster.start_all();
    cluster.fill(0);
    cluster.start_without_room(2);
    cluster.run(20s);
    return cluster.view_of(0).voter_count == 3;
  };
  CHECK_FALSE(votes_early());
  broken_rule fault(store_rule::vote_after_contents);
  CHECK(votes_early());
}

TEST_CASE("a damaged content is an error until another node has sent it") {
  for (auto how : {content_cluster::damage::flipped_bit, content_cluster::damage::missing_part,
                   content_cluster::damage::other_text}) {
    stocked_cluster cluster;
    cluster.start_all();
    cluster.fill(0);
    cluster.harm(1, cluster.version(1, 0).number, how);
    CHECK(cluster.read(1, 0) == "an error");
    cluster.after_step = [&] { CHECK(cluster.is_reliable(1)); };
    cluster.run(2s);
    CHECK(cluster.read(1, 0) == cluster.text_of(0));
    CHECK(cluster.view_of(1).missing_contents == 0);
  }
}

TEST_CASE("a content that no node has blocks nothing else, and publishing it again restores it") {
  stocked_cluster cluster;
  captured_log log;
  cluster.start_all();
  cluster.fill(0);
  for (std::size_t i = 0; i < 3; ++i)
    for (std::size_t key : {0, 1})
      cluster.harm(i, cluster.version(i, key).number, content_cluster::damage::missing_part);
  for (std::size_t i = 0; i < 3; ++i)
    cluster.crash(i);
  cluster.lose_disk(2);
  for (std::size_t i = 0; i < 3; ++i)
    cluster.start(i);
  for (std::size_t i = 0; i < 3; ++i) {
    REQUIRE(cluster.run_until([&] { return cluster.is_reliable(i); }, 15s));
    CHECK(cluster.view_of(i).missing_names
          == std::vector<std::string>{"public@@G@@c0", "public@@G@@c1"});
    CHECK(cluster.read(i, 0) == "an error");
    CHECK(cluster.read(i, 2) == cluster.text_of(2));
  }
  cluster.run(30s);
  CHECK(log.count("store-configs-lost") == 3);
  CHECK(start_draining(*cluster.nodes[0].context, false).empty());
  CHECK_FALSE(cluster.drain_waits_for(0, 2));
  CHECK(cluster.publish(1, 0, cluster.text_of(0)) == ec::none);
  CHECK(cluster.read(1, 0) == cluster.text_of(0));
  CHECK(cluster.publish(1, 1, "another text") == ec::none);
  cluster.run(1s);
  for (std::size_t i = 0; i < 3; ++i) {
    CHECK(cluster.has_all(i));
    CHECK(cluster.view_of(i).missing_contents == 0);
  }
}

TEST_CASE("a content comes from the member that returns with the last copy") {
  stocked_cluster cluster;
  cluster.start_all();
  cluster.fill(0);
  cluster.crash(2);
  for (std::size_t i : {0, 1}) {
    cluster.harm(i, cluster.version(i, 0).number, content_cluster::damage::flipped_bit);
    CHECK(cluster.read(i, 0) == "an error");
  }
  cluster.run(20s);
  CHECK(cluster.view_of(0).missing_contents == 1);
  cluster.after_step = [&] { CHECK(cluster.is_reliable(0)); };
  cluster.start(2);
  CHECK(cluster.run_until([&] { return cluster.has_all(0) && cluster.has_all(1); }, 5s));
}

TEST_CASE("nodes that leave an empty group keep neither its readiness nor its contents") {
  stocked_cluster cluster;
  cluster.node_options.configs.cache_bytes_max = 1'000'000;
  cluster.start(0, {0});
  for (std::size_t i : {1, 2})
    cluster.start(i, {1, 2});
  REQUIRE(cluster.run_until(
    [&] { return cluster.is_reliable(0) && cluster.is_reliable(1) && cluster.is_reliable(2); },
    20s));
  cluster.fill(0);
  REQUIRE(cluster.publish(1, 99, "a test") == ec::none);
  auto removed =
    request_change(*cluster.nodes[1].context,
                   replicated::change_config{configs::remove{cluster.key_of(99), "", "", ""}});
  cluster.run(1s);
  REQUIRE(removed.code() == ec::none);
  for (std::size_t i = 0; i < 3; ++i)
    cluster.list(i, {});
  auto has_joined = [&](std::size_t i) {
    return cluster.view_of(i).group == cluster.view_of(0).group;
  };
  for (std::size_t i : {1, 2}) {
    REQUIRE(cluster.run_until([&] { return has_joined(i) && cluster.is_reliable(i); }, 30s));
    CHECK(cluster.has_all(i));
    CHECK(cluster.read(i, 0) == cluster.text_of(0));
  }
}

TEST_CASE("two of three nodes of a new cluster can publish, also after a restart") {
  stocked_cluster cluster;
  cluster.start_all();
  cluster.crash(2);
  for (int run = 0; run < 2; ++run) {
    cluster.crash(0);
    cluster.crash(1);
    cluster.start(0);
    cluster.start(1);
    REQUIRE(cluster.run_until(
      [&] { return cluster.is_reliable(0) && cluster.view_of(0).votes_here; }, 30s));
  }
  CHECK(cluster.publish(0, 0, "first") == ec::none);
}

TEST_SUITE_END();
