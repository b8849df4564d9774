// Which values from Nacos an instance keeps when it moves to nacre with the same address.
#include <doctest/doctest.h>

#include "protocol/bridge/bridge_overrides.hpp"
#include "tests/kit/linked_site.hpp"

TEST_SUITE_BEGIN("overrides of bridges");

using namespace nacre;
using namespace std::chrono_literals;

namespace {

/// The application `shop` runs in Nacos, next to another instance.
struct moving_shop : test::linked_site {
  explicit moving_shop(const test::nacos_model::values& own = {},
                       std::chrono::milliseconds age = 100s)
    : linked_site(1, age) {
    nacos->register_instance(1, "shop", "10.2.0.1");
    nacos->register_instance(1, "shop", ip, own);
    run(10s);
  }

  void drain_and_stop() {
    nacos->register_instance(1, "shop", ip, {.enabled = false});
    run(4s);
    stop();
  }
  void stop() {
    nacos->deregister("shop", ip);
    run(5s);
  }

  bool both_have(const std::set<double>& wanted) const {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (weights(i, "shop", ip) != wanted || nacos->weights(i, "shop", ip) != wanted)
        return false;
    return true;
  }
  bool reports(const std::string& text) { return service_status().find(text) != std::string::npos; }

  /// Takes the instance offline in nacre.
  void set_offline(std::string_view reason, const std::string& by) {
    auto write = test::request_change(
      *nodes[0].context,
      replicated::put_limited_overrides{
        {replicated::name_of(*key("shop")), {{ip + ":80:DEFAULT", {1, false, {}}}}},
        {std::string(reason), 0}},
      by);
    REQUIRE(run_until([&] { return write.done(); }, 10s));
  }

  const std::string ip = "10.2.0.2";
};

} // namespace

TEST_CASE("an application that has drained itself is online after its move") {
  moving_shop site;
  site.drain_and_stop();
  auto app = site.deploy(2, "shop", site.ip, 1);
  site.run(4s);
  CHECK(site.both_have({1}));
  CHECK_FALSE(site.override_of("shop", site.ip));
  CHECK_FALSE(site.reports(site.ip));
}

TEST_CASE("an application that has drained itself is online when it restarts in Nacos") {
  for (auto age : {5s, 100s}) { // a new bridge keeps the copy meanwhile
    CAPTURE(age.count());
    moving_shop site({}, age);
    site.drain_and_stop();
    CHECK(site.both_have({}));
    site.nacos->register_instance(1, "shop", site.ip);
    site.run(3s);
    CHECK(site.both_have({1}));
  }
}

TEST_CASE("an instance that an operator sets online again in Nacos follows at once") {
  moving_shop site;
  site.nacos->set_by_operator(site.ip, {.enabled = false});
  site.run(3s);
  CHECK(site.both_have({}));
  site.nacos->set_by_operator(site.ip, {});
  site.run(2s);
  CHECK(site.both_have({1}));
}

TEST_CASE("the weight and metadata of an old deployment end with its registration") {
  moving_shop site({.weight = 0.1, .metadata = R"({"gray":"true"})"});
  site.stop();
  auto app = site.deploy(2, "shop", site.ip, 1);
  site.run(20s);
  CHECK(site.both_have({1}));
  site.redeploy(app, "shop", site.ip, 5, true);
  site.run(3s);
  CHECK(site.both_have({5}));
  CHECK_FALSE(site.override_of("shop", site.ip));
}

TEST_CASE("a weight that the application changes right after its move is not an operator's") {
  for (auto after : {300ms, 700ms, 1100ms, 1600ms, 2200ms}) {
    CAPTURE(after.count());
    moving_shop site;
    site.stop();
    auto app = site.deploy(2, "shop", site.ip, 2);
    site.run(after);
    site.redeploy(app, "shop", site.ip, 5, true);
    site.run(20s);
    CHECK(site.both_have({5}));
  }
}

TEST_CASE("what an operator has set in Nacos stays after a move, also when Nacos forgets it") {
  moving_shop site({.metadata = R"({"version":"1"})"});
  site.nacos->set_by_operator(site.ip, {.weight = 3, .metadata = R"({"lane":"canary"})"});
  site.run(3s);
  site.stop();
  auto app = site.deploy(2, "shop", site.ip, 2);
  site.run(5s);
  CHECK(site.both_have({3}));
  site.run(120s);
  CHECK(site.both_have({3}));
  REQUIRE(site.override_of("shop", site.ip));
  CHECK(site.override_of("shop", site.ip)->metadata == metadata_map{{"lane", "canary"}});
  CHECK(site.reports("weight 3, metadata lane"));
}

TEST_CASE("an instance that an operator has taken offline gets no call while it moves") {
  for (auto age : {20s, 150s}) { // a new bridge doubts all removals
    CAPTURE(age.count());
    moving_shop site({}, age);
    site.nacos->set_by_operator(site.ip, {.enabled = false});
    site.run(3s);
    site.nacos->deregister("shop", site.ip);
    auto app = site.deploy(2, "shop", site.ip, 1, false); // it is not ready yet
    site.run(20s);
    site.redeploy(app, "shop", site.ip, 1, true);
    for (int i = 0; i < 480; ++i) {
      site.run(250ms);
      REQUIRE(site.both_have({}));
    }
    CHECK(site.override_of("shop", site.ip)->reason == set_in_nacos);
  }
}

TEST_CASE("an instance that registers offline, and that an operator has set online, stays online") {
  moving_shop site({.enabled = false});
  site.nacos->set_by_operator(site.ip, {});
  site.run(3s);
  site.stop();
  auto app = site.deploy(2, "shop", site.ip, 1, false);
  site.run(5s);
  CHECK(site.both_have({1}));
}

TEST_CASE("an override that an operator removes in nacre doesn't return with the next deployment") {
  moving_shop site;
  site.nacos->set_by_operator(site.ip, {.enabled = false});
  site.run(3s);
  site.stop();
  auto app = site.deploy(2, "shop", site.ip, 1);
  site.run(8s);
  auto set = site.override_of("shop", site.ip);
  REQUIRE(set);
  test::request_change(*site.nodes[0].context,
                       replicated::expire_overrides{replicated::name_of(*site.key("shop")),
                                                    {{site.ip + ":80:DEFAULT", set->set_ms}}});
  site.run(2s);
  site.disconnect(app);
  site.run(2s);
  app = site.deploy(2, "shop", site.ip, 1);
  site.run(20s);
  CHECK(site.weights(0, "shop", site.ip) == std::set{1.0});
}

TEST_CASE("an operator's weight survives a first start in nacre that fails") {
  moving_shop site;
  site.nacos->set_by_operator(site.ip, {.weight = 3});
  site.run(3s);
  site.stop();
  auto app = site.deploy(2, "shop", site.ip, 1);
  site.run(1s);
  site.disconnect(app);
  site.run(2s);
  app = site.deploy(2, "shop", site.ip, 1);
  site.run(6s);
  CHECK(site.both_have({3}));
}

TEST_CASE("after the way back, Nacos decides about an instance again") {
  moving_shop site;
  site.nacos->set_by_operator(site.ip, {.enabled = false});
  site.run(3s);
  site.stop();
  auto app = site.deploy(2, "shop", site.ip, 1);
  site.run(90s);
  site.disconnect(app);
  site.nacos->register_instance(1, "shop", site.ip);
  site.run(5s);
  CHECK(site.both_have({1}));
}

TEST_CASE("an instance that is offline only in nacre is a difference") {
  moving_shop site;
  site.set_offline("disk full", "ann");
  site.run(80s);
  CHECK(site.reports("offline only in nacre"));
}

TEST_CASE("a difference counts only after it has lasted, however often the sides are compared") {
  moving_shop site;
  site.set_offline("disk full", "ann");
  for (int i = 0; i < 4; ++i) {
    for (auto& x : site.nodes)
      caf::anon_send(x.context->bridges.services.get(), compare_now{"old"});
    site.run(2s);
    CHECK(site.reports(R"("found":0,"unconfirmed":1)"));
  }
  site.run(15s);
  CHECK(site.reports(R"("found":1,"unconfirmed":0)"));
}

TEST_CASE("an instance that Nacos lists together with its copy is no difference") {
  moving_shop site;
  site.deploy(2, "shop", site.ip, 1);
  for (int i = 0; i < 90; ++i) {
    site.run(1s);
    REQUIRE_FALSE(site.reports(R"("unconfirmed":1)"));
  }
  CHECK(site.reports(R"("found":0,"unconfirmed":0)"));
}

TEST_CASE("the only instance of a service stays offline, although nacre never had a copy") {
  test::linked_site site;
  site.nacos->set_by_operator("10.2.0.2", {.enabled = false});
  site.nacos->register_instance(1, "shop", "10.2.0.2");
  site.run(70s);
  site.nacos->deregister("shop", "10.2.0.2");
  auto app = site.deploy(2, "shop", "10.2.0.2", 1);
  for (int i = 0; i < 100; ++i) {
    site.run(250ms);
    REQUIRE(site.weights(2, "shop", "10.2.0.2").empty());
  }
}

TEST_CASE("if Nacos can't tell who took an instance offline, the new registration wins") {
  for (bool is_paused : {false, true}) {
    CAPTURE(is_paused);
    moving_shop site;
    site.drain_and_stop();
    if (is_paused)
      site.change(bridges::pause_link{"old", true});
    else
      site.nacos->cut(true);
    auto app = site.deploy(2, "shop", site.ip, 1);
    site.run(17s);
    CHECK(site.weights(0, "shop", site.ip) == std::set{1.0});
    CHECK(site.reports(R"("instance":"10.2.0.2:80:DEFAULT","what":"offline")"));
  }
}

TEST_CASE("a hold is stored once, and ends a while after its instance, or with its bridge") {
  moving_shop site;
  site.nacos->set_by_operator(site.ip, {.enabled = false});
  site.run(3s);
  auto first = site.override_of("shop", site.ip);
  REQUIRE(first);
  site.run(200s);
  CHECK(site.override_of("shop", site.ip) == first);
  SUBCASE("the instance ends") {
    site.nacos->deregister("shop", site.ip);
    site.run(300s);
    CHECK(site.override_of("shop", site.ip));
    site.run(130s);
  }
  SUBCASE("the bridge ends") {
    site.change(bridges::remove_link{"old"});
    auto app = site.deploy(2, "shop", site.ip, 1);
    site.run(7s);
  }
  CHECK_FALSE(site.override_of("shop", site.ip));
}

TEST_CASE("an override that an operator has made in nacre is never changed") {
  moving_shop site;
  site.set_offline("disk full", "ann");
  site.nacos->set_by_operator(site.ip, {.weight = 3});
  site.stop();
  auto app = site.deploy(2, "shop", site.ip, 1);
  site.run(90s);
  CHECK(site.override_of("shop", site.ip)->set_by == "ann");
  CHECK(site.weights(0, "shop", site.ip).empty());
}

TEST_SUITE_END();
