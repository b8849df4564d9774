#include <doctest/doctest.h>

#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("ends of overrides");

using namespace nacre;
using namespace std::chrono_literals;
using test::simulated_cluster;

namespace {

/// Takes 10.0.0.1 offline for a while, on the node `i`.
ec take_offline(simulated_cluster& cluster, std::size_t i, std::chrono::milliseconds span) {
  auto& node = *cluster.nodes[i].context;
  auto until = to_ms(node.clock.wall() + span);
  instance_override content;
  content.enabled = false;
  auto write =
    test::request_change(node,
                         replicated::put_limited_overrides{{replicated::name_of(*cluster.key("s")),
                                                            {{"10.0.0.1:80:DEFAULT", content}}},
                                                           {"reboot", until}},
                         "10.9.9.9");
  cluster.run(2s);
  REQUIRE(write.done());
  return write.code();
}

/// Whether consumers get the instance from each running node.
std::string online(const simulated_cluster& cluster) {
  std::string result;
  for (std::size_t i = 0; i < cluster.nodes.size(); ++i)
    if (cluster.up(i)) {
      auto view = cluster.nodes[i].context->naming.directory.find(cluster.key("s")->view());
      result += view && !view->select({}).instances.empty() ? '1' : '0';
    }
  return result;
}

void register_persistent(simulated_cluster& cluster) {
  cluster.register_instance(0, "s", "10.0.0.1", {}, false);
  cluster.run(2s);
}

} // namespace

TEST_CASE("an override ends on all nodes, even if any of them fails before") {
  for (std::size_t failing = 0; failing < 3; ++failing) {
    simulated_cluster cluster(failing + 1);
    cluster.start_all();
    register_persistent(cluster);
    CHECK(take_offline(cluster, 1, 60s) == ec::none);
    CHECK(online(cluster) == "000");
    cluster.crash(failing);
    cluster.run(50s);
    CHECK(online(cluster) == "00");
    cluster.run(10s);
    CHECK(online(cluster) == "11");
    cluster.start(failing);
    REQUIRE(cluster.run_until([&] { return cluster.all_ready(); }, 60s));
    CHECK(online(cluster) == "111");
  }
}

TEST_SUITE_END();
