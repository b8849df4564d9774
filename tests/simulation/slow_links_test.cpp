// Much data on slow links, with the sizes of a real node. Each seed chooses a bandwidth and a round
// trip. Every `simulated_cluster` checks I19 when it ends.
#include <doctest/doctest.h>

#include <array>

#include "actors/store/config_archive.hpp"
#include "tests/kit/content_cluster.hpp"

TEST_SUITE_BEGIN("slow links");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t kilobyte = 1'000;
constexpr std::uint64_t slow_seeds = 20;

class slow_cluster : public content_cluster {
public:
  explicit slow_cluster(std::uint64_t seed) : content_cluster(seed) {
    sizes = {.long_log_bytes = 500 * kilobyte};
    limits = {};
    start_all();
    REQUIRE(run_until([this] { return is_reliable(0) && is_reliable(1) && is_reliable(2); }, 20s));
    while (!view_of(leader).leads_here)
      ++leader;
    follower = (leader + 1) % nodes.size();
    third = (leader + 2) % nodes.size();
  }

  /// @param least the lowest bandwidth that the seed may choose, in kbit/s
  void slow_down(std::size_t least) {
    net->now.kbit_per_s = least * std::array<std::size_t, 4>{1, 1, 2, 12}.at(pick(4));
    net->now.delay_min_ms = net->now.delay_max_ms = chance(30) ? 60 : 1;
    term_ = view_of(leader).term;
  }

  pending_write publish_at(std::size_t i, std::size_t key, std::size_t bytes) {
    configs::publish x;
    x.key = key_of(key);
    x.content = std::to_string(rng()) + std::string(bytes, 'x');
    return request_change(*nodes[i].context, replicated::change_config{std::move(x)});
  }

  void finish(const pending_write& write) {
    REQUIRE(run_until([&] { return write.done(); }, 60s));
    CHECK(write.code() == ec::none);
  }

  /// Runs until `is_done`. Meanwhile, small writes must succeed, and the leader must stay.
  void write_until(const std::function<bool()>& is_done) {
    for (auto until = now_ms() + 120'000; !is_done() && now_ms() < until; run(200ms))
      finish(publish_at(up(follower) ? follower : leader, 0, 0));
    CHECK(is_done());
    CHECK(view_of(leader).term == term_);
  }

  /// Registers many ephemeral instances whose names are about half of their records.
  void register_crowd(std::size_t i) {
    constexpr std::size_t services = 40;
    for (std::size_t number = 0; number < crowd_size / services; ++number) {
      auto& owner = crowd_.emplace_back(connect(i));
      for (std::size_t service = 0; service < services; ++service) {
        instance what;
        what.ip = "10.1.0." + std::to_string(number);
        what.port = 80;
        what.metadata = {{"text", std::string(kilobyte, 'm')}};
        publish(owner, std::to_string(service) + std::string(kilobyte, 's'), instance_list{what});
      }
    }
  }

  bool has_crowd(std::size_t i) const {
    return ready(i) && nodes[i].context->cluster->replicas.alive() == crowd_size;
  }

  std::size_t leader = 0;
  std::size_t follower = 0;
  std::size_t third = 0;

private:
  static constexpr std::size_t crowd_size = 3'000;

  std::uint64_t term_ = 0;
  std::vector<client> crowd_;
};

} // namespace

TEST_CASE("simulation: a snapshot crosses a slow link once") {
  under_seeds(
    [](std::uint64_t seed) {
      slow_cluster x(seed);
      x.crash(x.third);
      for (int i = 0; i < 30; ++i)
        x.finish(x.register_instance(x.leader, "kept", "10.1.0." + std::to_string(i),
                                     {{"text", std::string(100 * kilobyte, 'm')}}, false));
      x.slow_down(4'000);
      x.start(x.third);
      x.write_until([&] { return x.is_reliable(x.third); });
      CHECK(x.shown(x.third, "kept") == x.shown(x.leader, "kept"));
    },
    slow_seeds);
}

TEST_CASE("simulation: a long publish crosses each slow link once, and stops no other write") {
  under_seeds(
    [](std::uint64_t seed) {
      slow_cluster x(seed);
      x.slow_down(8'000);
      auto write = x.publish_at(seed % 2 == 0 ? x.leader : x.third, 1, 4'000 * kilobyte);
      x.write_until([&] { return write.done(); });
      CHECK(write.code() == ec::none);
    },
    slow_seeds);
}

TEST_CASE("simulation: the copy of the history deposes no leader while the third node is down") {
  under_seeds(
    [](std::uint64_t seed) {
      slow_cluster x(seed);
      for (std::size_t i = 0; i < 30; ++i)
        x.finish(x.publish_at(x.leader, 1 + i % 2, 250 * kilobyte));
      x.crash(x.third);
      x.lose_disk(x.third);
      x.slow_down(4'000);
      x.start(x.third);
      REQUIRE(x.run_until([&] { return x.is_reliable(x.third); }, 60s));
      x.run(500ms); // until the lost disk has no vote any more
      x.crash(x.follower);
      x.write_until([&] { return x.nodes[x.third].disk->configs().gap().empty(); });
    },
    slow_seeds);
}

TEST_CASE("simulation: a starting node loads each record once over a slow link") {
  under_seeds(
    [](std::uint64_t seed) {
      slow_cluster x(seed);
      x.crash(x.third);
      x.register_crowd(x.leader);
      REQUIRE(x.run_until([&] { return x.has_crowd(x.follower); }, 20s));
      x.crash(x.follower);
      x.slow_down(2'000);
      x.start(x.third);
      REQUIRE(x.run_until([&] { return x.has_crowd(x.third) && x.is_reliable(x.third); }, 60s));
      x.finish(x.publish_at(x.third, 0, 0));
    },
    slow_seeds / 2);
}

TEST_CASE("simulation: a burst of registrations crosses each slow link once") {
  under_seeds(
    [](std::uint64_t seed) {
      slow_cluster x(seed);
      x.slow_down(8'000);
      x.register_crowd(x.leader);
      x.write_until([&] { return x.has_crowd(x.follower) && x.has_crowd(x.third); });
      x.run(10s);
      CHECK(x.agree());
    },
    slow_seeds / 2);
}

TEST_CASE("simulation: members go on comparing their records while long batches never pause") {
  slow_cluster x(1);
  auto owner = x.connect(x.leader);
  auto comparisons = [&] {
    auto& peers = x.nodes[x.follower].context->cluster->peers;
    return peers.find(x.nodes[x.third].address)->counters.verifies.load();
  };
  auto before = comparisons();
  for (int second = 0; second < 35; ++second, x.run(1s)) {
    instance_list all(100);
    for (int port = 1; auto& one : all) {
      one.ip = "10.1.0.1";
      one.port = port++;
      one.metadata = {{"text", std::to_string(second) + std::string(kilobyte - 10, 'm')}};
    }
    x.publish(owner, "busy", std::move(all));
  }
  CHECK(comparisons() - before >= 2);
}

TEST_SUITE_END();
