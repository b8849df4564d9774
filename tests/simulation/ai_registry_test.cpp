// Changes of the AI registry on a node without a majority.
#include <doctest/doctest.h>

#include "actors/ai/agents.hpp"
#include "actors/ai/mcp_servers.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("AI registry in a cluster");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

TEST_CASE("an isolated node answers only repeated releases of SDKs from its own state") {
  using kind = ai::mcp_release::kind;
  simulated_cluster cluster(1);
  cluster.start_all();
  REQUIRE(cluster.run_until([&] { return cluster.all_ready(); }, 30s));
  cluster.run(5s);
  auto node = cluster.nodes[2].context;
  std::chrono::milliseconds wait_max = 10s;
  auto status_of = [&](auto send) {
    auto status = std::make_shared<std::optional<int>>();
    send([status](const ai::error& x, const std::string&) { *status = x.status; });
    REQUIRE(cluster.run_until([&] { return status->has_value(); }, wait_max));
    return **status;
  };
  auto store_server = [&](kind what) {
    return status_of([&](auto done) {
      ai::store_mcp_server(node,
                           {.what = what,
                            .server = {"public", "a"},
                            .specification = R"({"protocol":"stdio","version":"1"})"},
                           done);
    });
  };
  auto release_agent = [&] {
    return status_of([&](auto done) {
      ai::store_agent(node,
                      {.namespace_id = "public",
                       .card = R"({"name":"a","version":"1","protocolVersion":"0.3.0",)"
                               R"("preferredTransport":"JSONRPC","url":"http://127.0.0.7"})"},
                      done);
    });
  };
  auto remove_unknown = [&] {
    return status_of(
      [&](auto done) { ai::remove_mcp_server(node, {"public", "b"}, "", {}, done); });
  };
  REQUIRE(store_server(kind::create) == 0);
  REQUIRE(release_agent() == 0);
  CHECK(store_server(kind::create) == 409);
  CHECK(remove_unknown() == 404);

  cluster.isolate(2);
  CHECK(store_server(kind::create) == 503);
  CHECK(remove_unknown() == 503);
  wait_max = 100ms; // SDKs time out before a wait for the leader does
  CHECK(store_server(kind::release) == 409);
  CHECK(release_agent() == 0);
}

TEST_SUITE_END();
