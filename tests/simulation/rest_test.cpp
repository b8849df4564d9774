// Counts the timer messages in an idle cluster.
#include <doctest/doctest.h>

#include <map>
#include <string>

#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("rest");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

/// How many alarms each kind of actor has got on a node.
std::map<std::string, std::uint64_t> alarms_of(const node_context& node) {
  std::map<std::string, std::uint64_t> all;
  for (auto& x : node.runtime.messages.totals())
    if (x.type->type == typeid(timer_fired))
      all[x.type->kind.name] += x.count;
  return all;
}

} // namespace

TEST_CASE("actors of an idle cluster sleep, also after a write and a heartbeat") {
  constexpr std::uint64_t seconds = 20;
  const std::map<std::string, std::uint64_t> allowed{{"store", 4 * seconds},
                                                     {"distro-peer", 2 * seconds},
                                                     {"client-shard", 2 * seconds},
                                                     {"node", seconds},
                                                     {"beat-relay", 1}};
  simulated_cluster cluster(1);
  cluster.start_all();
  cluster.register_instance(0, "p", "10.0.0.1", {}, false);
  cluster.register_instance(0, "s", "10.0.0.2");
  cluster.run(1s);
  REQUIRE(cluster.beat(1, "s", "10.0.0.2"));
  cluster.deregister(0, "s", "10.0.0.2");
  cluster.run(10s);
  for (auto& node : cluster.nodes) {
    auto before = alarms_of(*node.context);
    cluster.run(std::chrono::seconds(seconds));
    for (auto& [kind, count] : alarms_of(*node.context)) {
      auto name = kind;
      CAPTURE(name);
      CHECK(count - before[kind] <= (allowed.contains(kind) ? allowed.at(kind) : 0));
    }
  }
}
