// Faults in a cluster appear in the status, and leave it when they end.
#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"
#include "tests/kit/simulated_cluster.hpp"

TEST_SUITE_BEGIN("status problems");

using namespace nacre;
using namespace nacre::test;

namespace {

struct watched_cluster : simulated_cluster {
  watched_cluster() : simulated_cluster(1) {
    for (auto& x : nodes)
      x.prober = prober;
    start_all();
    REQUIRE(recovers());
  }

  /// The first node's own list of problems, such as `member-down of 10.0.0.3:8848`.
  std::set<std::string> problems() const {
    router routes({nodes[0].context, "10.1.1.1"}, nullptr);
    auto target = "/nacre/admin/status?node=" + nodes[0].address;
    auto answer =
      routes.handle(request_of(http_method::get, "GET", target), std::make_shared<keeping_sink>());
    REQUIRE(answer);
    json_document status(body_of(*answer));
    std::set<std::string> all;
    for (auto& x : status.root()["problems"].elements())
      all.insert(*x["name"].scalar_text() + " of " + *x["node"].scalar_text());
    return all;
  }

  bool reports(const std::string& name, std::size_t about) const {
    return problems().contains(name + " of " + nodes[about].address);
  }

  bool recovers() {
    return run_until([&] { return problems().empty(); }, 60s);
  }

  std::shared_ptr<scripted_prober> prober = std::make_shared<scripted_prober>();
};

} // namespace

TEST_CASE("the status reports a paused member as silent, and later as down") {
  watched_cluster x;
  x.stall(2);
  x.run(7s);
  CHECK(x.reports("member-silent", 2));
  x.run(10s);
  CHECK(x.reports("member-down", 2));
  x.resume(2);
  CHECK(x.recovers());
}

TEST_CASE("the status reports a member that only a third node reaches") {
  watched_cluster x;
  x.cut(0, 2);
  x.run(30s);
  CHECK(x.reports("member-not-connected", 2));
  x.net->heal();
  CHECK(x.recovers());
}

TEST_CASE("the status reports changes that don't reach a member, and later the difference") {
  watched_cluster x;
  x.net->loses = [](std::string_view frame) { return frame.find("unlucky") != frame.npos; };
  x.register_instance(0, "s", "1.1.1.1", {{"version", "unlucky"}});
  auto run_with_heartbeats = [&](std::chrono::seconds span) {
    for (; span > 0s; span -= 5s) {
      x.run(5s);
      x.beat(0, "s", "1.1.1.1");
    }
  };
  run_with_heartbeats(5s);
  CHECK(x.problems().empty());
  run_with_heartbeats(15s);
  CHECK(x.reports("member-behind", 2));
  CHECK_FALSE(x.reports("members-differ", 2));
  run_with_heartbeats(25s);
  CHECK(x.reports("members-differ", 2));
  x.net->loses = nullptr;
  CHECK(x.recovers());
}

TEST_CASE("the status reports ephemeral instances that a node with old data hides") {
  watched_cluster x;
  x.register_instance(1, "s", "3.3.3.3", {}, false);
  x.run(1s);
  x.nodes[0].disk->fails_write = [](disk_write) { return true; };
  x.register_instance(1, "other", "3.3.3.3", {}, false); // a leader that can't write steps down
  x.run(5s);
  x.deregister(1, "s", "3.3.3.3", false);
  x.run(3s);
  x.register_instance(1, "s", "1.1.1.1");
  x.run(2s);
  CHECK(x.reports("instances-hidden", 0));
  x.nodes[0].disk->fails_write = nullptr;
  CHECK(x.recovers());
}

TEST_CASE("the status reports a persistent instance that fails its health check") {
  watched_cluster x;
  x.prober->says["3.3.3.3"] = scripted_prober::refused();
  x.register_instance(1, "s", "3.3.3.3", {}, false);
  x.run(15s);
  CHECK(x.reports("unhealthy-instances", 0));
  x.prober->says.clear();
  CHECK(x.recovers());
}

TEST_SUITE_END();
