#include <algorithm>

#include "real_server.hpp"

using namespace real;

TEST_SUITE_BEGIN("services");

TEST_CASE("consumers see an instance come, change and drain") {
  nacre::service_key shop(own("shop"), "trade");
  nacre::client provider(options().cluster("zone-a")), consumer(options());
  auto seen = consumer.subscribe(shop);
  REQUIRE_OK(seen.wait(patience));
  CHECK(seen.instances().empty());

  nacre::instance self{"", 8080, 2};
  self.metadata["name"] = "订单 & more";
  auto registered = provider.register_instance(shop, self);
  REQUIRE_OK(registered.wait(patience));
  REQUIRE(comes_to_list(seen, {8080}));
  CHECK(seen.is_current());
  CHECK(*seen.select_one() == registered.current());
  CHECK(seen.select_one()->cluster == "zone-a");

  auto queried = consumer.query(shop).wait();
  REQUIRE_OK(queried.error());
  CHECK(ports_of(*queried) == ports{8080});
  auto names = consumer.services("trade").wait();
  REQUIRE_OK(names.error());
  CHECK(std::count(names->begin(), names->end(), shop.name) == 1);

  self.weight = 3;
  registered.update(self);
  CHECK(eventually([&] { return seen.select_one()->weight == 3; }));

  // A busy server may confirm it only after the time of `drain`.
  auto drained = registered.drain();
  CHECK_MESSAGE((!drained || drained.code == nacre::error_code::timeout), drained.message);
  CHECK(comes_to_list(seen, {}));
}

TEST_CASE("a client registers several ports, and removes them when it is closed") {
  nacre::client provider(options()), consumer(options());
  auto seen = consumer.subscribe(own("ports"));
  auto first = provider.register_instance(own("ports"), 80);
  auto second = provider.register_instance(own("ports"), 81);
  auto third = provider.register_instance(own("ports"), 82);
  REQUIRE(comes_to_list(seen, {80, 81, 82}));
  first = {};
  REQUIRE(comes_to_list(seen, {81, 82}));
  provider.close();
  CHECK(comes_to_list(seen, {}));
}

TEST_CASE("a refused instance doesn't affect the other ports") {
  nacre::instance invalid{"", 81};
  invalid.cluster = "no cluster!";
  invalid.metadata["notes"] = std::string(1100, 'x');
  nacre::client provider(options()), consumer(options());
  nacre::registration good, bad;
  std::string service;
  SUBCASE("it comes later") {
    service = own("refused-later");
    good = provider.register_instance(service, 80);
    REQUIRE_OK(good.wait(patience));
    bad = provider.register_instance(service, invalid);
  }
  SUBCASE("it comes first") {
    service = own("refused-first");
    bad = provider.register_instance(service, invalid);
    good = provider.register_instance(service, 80);
  }
  REQUIRE_OK(good.wait(patience));
  auto seen = consumer.subscribe(service);
  if (is_early_version_2()) { // it accepts any instance
    CHECK(comes_to_list(seen, {80, 81}));
    return;
  }
  CHECK_FAILS(invalid_argument, bad.wait(patience));
  REQUIRE(comes_to_list(seen, {80}));
  good = {};
  CHECK(comes_to_list(seen, {}));
}

TEST_CASE("a persistent instance outlives its client") {
  nacre::instance database{"127.0.0.1", 3306};
  REQUIRE_OK(
    nacre::client(options().cluster("zone-a")).register_persistent(own("db"), database).wait());
  nacre::client registry(options().cluster("zone-a"));
  auto seen = registry.subscribe(own("db"));
  REQUIRE(comes_to_list(seen, {3306}));
  auto all = seen.instances().all();
  if (!is_early_version_2())
    CHECK(!all[0].ephemeral);
  CHECK(all[0].cluster == "zone-a");
  REQUIRE_OK(registry.deregister_persistent(own("db"), database).wait());
  CHECK(comes_to_list(seen, {}));
}

TEST_SUITE_END();
