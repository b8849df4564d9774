// How a node copies a long history of configurations, and what it reports meanwhile.
#include <doctest/doctest.h>

#include "http/status/store_problems.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/content_cluster.hpp"

TEST_SUITE_BEGIN("store history");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// Node 0 has a history of three parts, as after a restore. The other nodes have just started
/// empty.
struct history_cluster : content_cluster {
  static constexpr std::uint64_t changes = 2'500;
  static constexpr std::size_t keys = 50;

  history_cluster() : content_cluster(1) {
    limits = {.rows_bytes = 4'000};
    start(0, {0});
    REQUIRE(run_until([&] { return is_reliable(0); }, 60s));
    for (std::uint64_t number = 1; number <= changes; ++number) {
      configs::publish x;
      x.key = key_of(number % keys);
      x.content = "content " + std::to_string(number);
      auto write = request_change(*nodes[0].context, replicated::change_config{std::move(x)});
      if (number % keys == 0)
        REQUIRE(run_until([&] { return write.done(); }, 5s));
    }
    run(1s);
    list(0, {});
    start(1);
    start(2);
    REQUIRE(run_until([&] { return lacks_up_to(2) == changes; }, 30s));
  }

  config_archive& archive(std::size_t i) const { return nodes[i].disk->configs(); }
  std::uint64_t lacks_up_to(std::size_t i) const { return archive(i).gap().until; }

  /// Contents and events of the changes after `number`, by their place.
  std::map<std::uint64_t, std::string> rows_after(std::size_t i, std::uint64_t number) const {
    std::map<std::uint64_t, std::string> all;
    for (config_gap rest{config_archive::end_of(number), changes};;) {
      auto found = archive(i).rows(rest).rows;
      if (found.empty())
        return all;
      rest.after = found.back().place;
      for (auto& x : found)
        all[x.place] = std::move(x.bytes);
    }
  }

  bool has_all_after(std::size_t i, std::uint64_t number) const {
    auto original = rows_after(0, number);
    return original.size() == 2 * (changes - number) && rows_after(i, number) == original;
  }

  bool reaches(std::size_t i, std::uint64_t number) {
    return run_until([&] { return lacks_up_to(i) <= number; }, 120s);
  }

  bool warns(std::size_t i) const {
    std::vector<problem> all;
    add_store_problems(all, *nodes[i].context, nodes[i].address);
    return std::ranges::count(all, "history-missing", &problem::name) == 1;
  }

  captured_log log;
};

} // namespace

TEST_CASE("a node copies the newest part of the history first, and warns until it has all") {
  history_cluster cluster;
  for (std::uint64_t until : {1'500, 500}) {
    CAPTURE(until);
    REQUIRE(cluster.reaches(2, until));
    CHECK(cluster.has_all_after(2, until));
    CHECK_FALSE(cluster.archive(2).event(until));
    CHECK_FALSE(cluster.archive(2).event(1));
    CHECK(cluster.warns(2));
    CHECK_FALSE(cluster.warns(0));
  }
  CHECK(cluster.log.count("history-copied") == 0);
  REQUIRE(cluster.reaches(1, 0));
  REQUIRE(cluster.reaches(2, 0));
  cluster.run(1s);
  for (std::size_t i : {1, 2}) {
    CHECK(cluster.has_all_after(i, 0));
    CHECK_FALSE(cluster.warns(i));
  }
  CHECK(cluster.log.count("info history-copied") == 2);
  CHECK(cluster.log.count("history-lost") == 0);
}

TEST_CASE("a node gets the whole history, although each part is interrupted") {
  history_cluster cluster;
  std::function<void()> interrupt;
  SUBCASE("by a restart") {
    interrupt = [&] {
      cluster.crash(2);
      cluster.start(2);
      cluster.run(1s);
    };
  }
  SUBCASE("by a failing disk") {
    interrupt = [&] {
      cluster.nodes[2].disk->fails_write = [](disk_write x) { return x == disk_write::configs; };
      REQUIRE(cluster.run_until([&] { return cluster.nodes[2].context->store.fails.load(); }, 5s));
      cluster.run(3s);
      cluster.nodes[2].disk->fails_write = nullptr;
    };
  }
  for (std::uint64_t number : {2'000, 1'000, 200}) {
    CAPTURE(number);
    REQUIRE(cluster.run_until([&] { return cluster.archive(2).event(number).has_value(); }, 120s));
    auto until = cluster.lacks_up_to(2);
    interrupt();
    CHECK(cluster.lacks_up_to(2) == until);
    CHECK(cluster.warns(2));
  }
  REQUIRE(cluster.reaches(2, 0));
  CHECK(cluster.has_all_after(2, 0));
  CHECK(cluster.log.count("history-lost") == 0);
}

TEST_CASE("if the only complete history is lost, the newest changes remain, and the log says so") {
  history_cluster cluster;
  auto newest = cluster.rows_after(0, 1'500);
  REQUIRE(cluster.reaches(1, 1'500));
  REQUIRE(cluster.reaches(2, 1'500));
  REQUIRE(cluster.view_of(0).voter_count == 3);
  cluster.crash(0);
  cluster.run(30s); // it may return with its disk
  CHECK(cluster.warns(1));
  CHECK(cluster.log.count("history-lost") == 0);
  cluster.lose_disk(0);
  cluster.start(0);
  REQUIRE(cluster.run_until([&] { return cluster.is_reliable(0); }, 60s));
  for (std::size_t i = 0; i < 3; ++i) {
    CAPTURE(i);
    REQUIRE(cluster.reaches(i, 0));
    cluster.run(1s);
    CHECK((cluster.rows_after(i, 1'500) == newest));
    CHECK_FALSE(cluster.archive(i).event(1));
    CHECK_FALSE(cluster.warns(i));
  }
  CHECK(cluster.log.count("error history-lost") == 3);
  CHECK(cluster.log.count("history-copied") == 0);
}

TEST_SUITE_END();
