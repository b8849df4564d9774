// When the callers of an evacuated standby use the other site, in virtual time.
#include "tests/kit/simulated_sites.hpp"

TEST_SUITE_BEGIN("site outages");

using namespace nacre;
using namespace nacre::test;

namespace {

/// Site `a` has the nodes 0 to 2, and the evacuated standby `b` node 3. Both have a provider.
class site_with_standby : public simulated_sites {
public:
  static constexpr std::size_t standby = 3;

  site_with_standby() : simulated_sites(1, {3, 1}) {
    start_sites();
    node_options.push.warm_up = 75s;
    start_provider();
    register_instance(standby, "shop", ip_at(1, 1), {}, false);
    for (auto& x : {sites::change(sites::put_site{settings_of(0)}),
                    sites::change(sites::evacuate{std::string(this_site)})}) {
      auto write = request_change(*nodes[standby].context, replicated::change_sites{x});
      REQUIRE(run_until([&] { return write.done(); }, 10s));
    }
    run(3s);
    REQUIRE_FALSE(calls_stay());
  }

  void start_provider() { register_instance(0, "shop", ip_at(0, 1), lasting); }

  bool calls_stay() const { return listed(standby, "shop") == ip_at(1, 1); }

  /// @returns whether `calls_stay` has this value all the time
  bool keeps(bool stay, std::chrono::milliseconds span) {
    return !run_until([&] { return calls_stay() != stay; }, span);
  }

  void cut_line() { line.cuts.insert({standby, 0}); }

  void restart_registry(std::chrono::milliseconds after) {
    for (auto i : members[0])
      crash(i);
    run(after);
    for (auto i : members[0])
      start_node(i);
  }

  bool reports_stale_site() {
    return ask(standby, http_method::get, "/nacre/admin/status").text.find("site-stale")
           != std::string::npos;
  }

private:
  const metadata_map lasting = parse_metadata(R"({"preserved.heart.beat.timeout":"3600000",
                                                  "preserved.ip.delete.timeout":"3600000"})")
                                 .value_or(metadata_map());
};

} // namespace

TEST_CASE("callers leave a site whose line flaps, until it has been calm for 30 s") {
  site_with_standby world;
  world.line.flaps_ms[0] = {9'000, 6'000};
  REQUIRE(world.run_until([&] { return world.calls_stay(); }, 45s));
  CHECK(world.keeps(true, 120s));
  CHECK(world.reports_stale_site());
  world.line = {};
  CHECK(world.keeps(true, 20s));
  CHECK(world.run_until([&] { return !world.calls_stay(); }, 17s));
}

TEST_CASE("callers stay with a site that has one short outage now and then") {
  site_with_standby world;
  for (int i = 0; i < 4; ++i) {
    world.cut_line();
    CHECK(world.keeps(false, 12s));
    world.line = {};
    CHECK(world.keeps(false, 40s));
  }
}

TEST_CASE("callers stay with a site whose nodes restart in turn") {
  site_with_standby world;
  world.register_instance(0, "shop", world.ip_at(0, 2), {}, false);
  for (std::size_t i = 0; i < 9; ++i) {
    CHECK(world.keeps(false, 8s));
    world.crash(i % 3);
    CHECK(world.keeps(false, 6s));
    world.start_node(i % 3);
  }
}

TEST_CASE("callers don't return to instances that died with their site") {
  site_with_standby world;
  world.restart_registry(25s);
  SUBCASE("one start") {}
  SUBCASE("a second start") {
    CHECK(world.keeps(true, 20s));
    world.restart_registry(0s);
  }
  CHECK(world.keeps(true, 60s));
  CHECK(world.reports_stale_site());
  CHECK(world.keeps(true, 30s));
  CHECK_FALSE(world.reports_stale_site());
}

TEST_CASE("callers return after 30 s to a site whose providers are back") {
  site_with_standby world;
  world.restart_registry(25s);
  world.run(5s);
  world.start_provider();
  CHECK(world.keeps(true, 24s));
  CHECK(world.run_until([&] { return !world.calls_stay(); }, 10s));
}

TEST_SUITE_END();
