#include <doctest/doctest.h>

#include "protocol/access/crypto.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/linked_site.hpp"
#include "tests/kit/scripted_prober.hpp"

TEST_SUITE_BEGIN("bridges to Nacos");

using namespace nacre;
using namespace std::chrono_literals;
using test::linked_site;

TEST_CASE("instances of both sides appear on the other one, and disappear with their clients") {
  linked_site site;
  site.nacos->register_instance(1, "old-app", "10.2.0.1");
  auto app = site.connect(2);
  site.publish(app, "new-app", "10.3.0.1");
  site.run(10s);
  CHECK(site.both_show("old-app", "10.2.0.1+", "10.2.0.1"));
  CHECK(site.both_show("new-app", "10.3.0.1+", "10.3.0.1"));
  site.nacos->deregister("old-app", "10.2.0.1");
  site.withdraw(app, "new-app");
  site.run(15s);
  CHECK(site.both_show("old-app", "", ""));
  CHECK(site.both_show("new-app", "", ""));
}

TEST_CASE("an application that moves is never missing, in either direction") {
  linked_site site;
  const std::string ip = "10.2.0.1";
  site.nacos->register_instance(0, "shop", ip);
  site.run(10s);
  std::size_t missing = 0;
  auto run = [&](std::chrono::milliseconds span) {
    for (; span > 0ms; span -= site.step_length) {
      site.run(site.step_length);
      for (std::size_t i = 0; i < 3; ++i)
        missing +=
          site.shown(i, "shop") != ip + "+" || site.nacos->shown(i, "shop").empty() ? 1 : 0;
    }
  };
  auto app = site.connect(1);
  site.publish(app, "shop", ip);
  run(5s);
  site.nacos->deregister("shop", ip);
  run(70s);
  CHECK(site.nacos->all_show("shop", ip)); // only the copy
  site.nacos->register_instance(2, "shop", ip);
  run(5s);
  site.withdraw(app, "shop");
  run(70s);
  CHECK(site.nacos->all_show("shop", ip));
  CHECK(missing == 0);
}

TEST_CASE("an application that moves right after the start of the bridge is never missing") {
  linked_site site(1, 5s);
  const std::string ip = "10.2.0.1";
  site.nacos->register_instance(0, "shop", ip);
  site.run(10s);
  auto app = site.connect(1);
  site.publish(app, "shop", ip);
  site.run(5s);
  site.nacos->deregister("shop", ip);
  for (int i = 0; i < 120; ++i) {
    site.run(1s);
    REQUIRE(site.all_show("shop", ip + "+"));
    for (std::size_t node = 0; node < 3; ++node)
      REQUIRE_FALSE(site.nacos->shown(node, "shop").empty());
  }
}

TEST_CASE("copies survive the loss of any node on either side") {
  auto play = [](std::uint64_t seed) {
    auto failing = seed % 3;
    linked_site site(seed);
    site.nacos->register_instance((failing + 1) % 3, "there", "10.2.0.1");
    auto app = site.connect((failing + 1) % 3);
    site.publish(app, "here", "10.3.0.1");
    site.run(10s);
    bool is_complete = true;
    auto run = [&](std::chrono::milliseconds span) {
      for (; span > 0ms; span -= site.step_length) {
        site.run(site.step_length);
        is_complete = is_complete && site.all_show("there", "10.2.0.1+");
        for (std::size_t i = 0; i < 3; ++i)
          is_complete =
            is_complete && (!site.nacos->is_up(i) || site.nacos->shown(i, "here") != "");
      }
    };
    site.crash(failing);
    run(60s);
    site.start(failing);
    REQUIRE(site.run_until([&] { return site.all_ready(); }, 60s));
    run(30s);
    site.nacos->stop(failing);
    run(60s);
    CHECK(is_complete);
  };
  test::under_seeds(play, 3);
}

TEST_CASE("the copies of many services survive the loss of a node") {
  linked_site site;
  constexpr int services = 300;
  for (int i = 0; i < services; ++i)
    site.nacos->register_instance(1, "app-" + std::to_string(i), "10.2.0.1");
  site.run(40s);
  site.crash(2);
  int missing = 0;
  for (int step = 0; step < 40; ++step) {
    site.run(250ms);
    for (int i = 0; i < services; ++i)
      missing += site.shown(0, "app-" + std::to_string(i)).empty() ? 1 : 0;
  }
  CHECK(missing == 0);
}

TEST_CASE("if all servers of Nacos restart, copies stay until the applications are back") {
  linked_site site;
  site.nacos->register_instance(0, "shop", "10.2.0.1");
  site.run(10s);
  for (std::size_t i = 0; i < 3; ++i)
    site.nacos->stop(i);
  site.run(20s);
  for (std::size_t i = 0; i < 3; ++i)
    site.nacos->start(i);
  site.run(60s);
  CHECK(site.all_show("shop", "10.2.0.1+"));
  site.nacos->register_instance(1, "shop", "10.2.0.1");
  site.run(60s);
  CHECK(site.all_show("shop", "10.2.0.1+"));
}

TEST_CASE("after a slow answer of Nacos, a new service is still found within half a minute") {
  linked_site site;
  auto usual_ms = std::exchange(site.nacos->page_delay_ms, 1'500);
  site.run(30s);
  site.nacos->page_delay_ms = usual_ms;
  site.run(5s);
  site.nacos->register_instance(0, "shop", "10.2.0.1");
  site.run(35s);
  CHECK(site.all_show("shop", "10.2.0.1+"));
}

TEST_CASE("an instance that Nacos refuses does not keep others from being copied") {
  linked_site site;
  site.nacos->refused_ip = "10.3.0.2";
  auto app = site.connect(0);
  instance_list all;
  for (int i = 1; i <= 5; ++i) {
    instance one;
    one.ip = "10.3.0." + std::to_string(i);
    one.port = 80;
    all.push_back(one);
  }
  site.publish(app, "shop", all);
  site.run(20s);
  CHECK(site.nacos->all_show("shop", "10.3.0.1 10.3.0.3 10.3.0.4 10.3.0.5"));
}

TEST_CASE(
  "while Nacos can't be reached, copies that could be reached and then refuse are unhealthy") {
  linked_site site;
  auto prober = std::make_shared<test::scripted_prober>();
  for (auto& node : site.nodes)
    node.context->prober = prober;
  prober->says["10.2.0.3"] = prober->refused(); // a firewall, perhaps
  for (auto ip : {"10.2.0.1", "10.2.0.2", "10.2.0.3"})
    site.nacos->register_instance(1, "shop", ip);
  site.run(10s);
  CHECK(prober->asked.empty());
  site.nacos->cut(true);
  site.run(25s);
  CHECK(site.all_show("shop", "10.2.0.1+ 10.2.0.2+ 10.2.0.3+"));
  prober->says["10.2.0.2"] = prober->refused();
  site.run(25s);
  CHECK(site.all_show("shop", "10.2.0.1+ 10.2.0.2- 10.2.0.3+"));
  prober->says.erase("10.2.0.2");
  site.run(10s);
  CHECK(site.all_show("shop", "10.2.0.1+ 10.2.0.2+ 10.2.0.3+"));
  prober->says["10.2.0.1"] = prober->refused();
  site.run(25s);
  CHECK(site.all_show("shop", "10.2.0.1- 10.2.0.2+ 10.2.0.3+"));
  site.nacos->cut(false);
  site.run(20s);
  CHECK(site.all_show("shop", "10.2.0.1+ 10.2.0.2+ 10.2.0.3+"));
}

TEST_CASE("instances keep their health while Nacos shows all as healthy") {
  linked_site site;
  site.nacos->unhealthy_ip = "10.2.0.1";
  site.nacos->register_instance(1, "shop", "10.2.0.1");
  site.nacos->register_instance(1, "shop", "10.2.0.2");
  site.run(10s);
  CHECK(site.all_show("shop", "10.2.0.1- 10.2.0.2+"));
  site.nacos->hides_health = true;
  site.nacos->register_instance(1, "shop", "10.2.0.3");
  site.run(10s);
  CHECK(site.all_show("shop", "10.2.0.1- 10.2.0.2+ 10.2.0.3+"));
  site.nacos->hides_health = false;
  site.nacos->unhealthy_ip = "";
  site.run(10s);
  CHECK(site.all_show("shop", "10.2.0.1+ 10.2.0.2+ 10.2.0.3+"));
}

TEST_CASE("the metadata of a Dubbo application is there before its instances") {
  linked_site site;
  site.nacos->configs["shop"] = "metadata of revision 7";
  site.nacos->register_instance(
    1, "shop", "10.2.0.1",
    R"({"dubbo.metadata.storage-type":"remote","dubbo.metadata.revision":"7"})");
  site.nacos->register_instance(
    1, "lost", "10.2.0.2",
    R"({"dubbo.metadata.storage-type":"remote","dubbo.metadata.revision":"8"})");
  bool is_early = false;
  for (int i = 0; i < 100; ++i) {
    site.run(100ms);
    for (std::size_t node = 0; node < 3; ++node)
      is_early = is_early
                 || (site.shown(node, "shop") != ""
                     && !site.nodes[node].context->configs.table.find(
                       {std::string(default_namespace), "7", "shop"}));
  }
  CHECK_FALSE(is_early);
  CHECK(site.all_show("shop", "10.2.0.1+"));
  CHECK(site.all_show("lost", "10.2.0.2+")); // nobody has its metadata
}

TEST_CASE("a removed bridge leaves only the native instances on each side") {
  linked_site site;
  site.nacos->register_instance(1, "shop", "10.2.0.1");
  auto app = site.connect(2);
  site.publish(app, "shop", "10.3.0.1");
  site.run(10s);
  CHECK(site.both_show("shop", "10.2.0.1+ 10.3.0.1+", "10.2.0.1 10.3.0.1"));
  site.change(bridges::remove_link{"old"});
  site.run(10s);
  CHECK(site.both_show("shop", "10.3.0.1+", "10.2.0.1"));
}

TEST_CASE("a bridge at rest changes nothing") {
  linked_site site;
  site.nacos->register_instance(1, "shop", "10.2.0.1");
  auto app = site.connect(2);
  site.publish(app, "shop", "10.3.0.1");
  site.publish_config("a", "1");
  site.run(90s);
  auto writes = site.nacos->writes;
  site.run(120s);
  CHECK(site.nacos->writes == writes);
}

TEST_CASE("configurations are copied in both directions, and never overwritten unseen") {
  linked_site site;
  site.publish_config("ours", "1");
  site.nacos->publish_config("theirs", "2");
  site.run(40s);
  CHECK(site.nacos->configs["ours"] == "1");
  CHECK(site.config("theirs") == hex_md5("2"));
  site.publish_config("theirs", "3");
  site.nacos->publish_config("ours", "4");
  site.run(10s);
  CHECK(site.nacos->configs["theirs"] == "3");
  CHECK(site.config("ours") == hex_md5("4"));
  // Both sides change it while they can't reach each other.
  site.nacos->cut(true);
  site.publish_config("ours", "here");
  site.nacos->publish_config("ours", "there");
  site.nacos->cut(false);
  site.run(60s);
  CHECK(site.nacos->configs["ours"] == "there");
  CHECK(site.config("ours") == hex_md5("here"));
  // An operator declares the version in Nacos outdated.
  site.change(bridges::note_synced{"old", {{site.key_of("ours"), hex_md5("there")}}});
  site.run(10s);
  CHECK(site.nacos->configs["ours"] == "here");
}

TEST_CASE(
  "a configuration that was removed on one side is removed on the other one after a while") {
  linked_site site;
  site.publish_config("a", "1");
  site.run(10s);
  REQUIRE(site.nacos->configs.contains("a"));
  auto write = test::request_change(
    *site.nodes[0].context,
    replicated::change_config{configs::remove{site.key_of("a"), "", "me", ""}}, "me");
  site.run(40s);
  CHECK(site.nacos->configs.contains("a"));
  site.run(60s);
  CHECK_FALSE(site.nacos->configs.contains("a"));
}

TEST_CASE("a bridge copies no configuration into a namespace that requires a review") {
  linked_site site;
  auto set = [&](reviews::change x) {
    auto write =
      test::request_change(*site.nodes[0].context, replicated::change_review{std::move(x)});
    REQUIRE(site.run_until([&] { return write.done(); }, 10s));
    REQUIRE(write.code() == ec::none);
  };
  set(reviews::put_policy{"public", {}});
  site.nacos->publish_config("theirs", "1");
  site.run(90s);
  CHECK(site.config("theirs").empty());
  CHECK(site.nacos->configs["theirs"] == "1");
  auto refused = [&] { return json_document(site.config_status()).root()["refused"].size(); };

  CHECK(refused() == 1);
  set(reviews::put_policy{"public", {{}, {"DEFAULT_GROUP"}}});
  site.run(60s);
  CHECK(refused() == 0);
  CHECK(site.config("theirs") == hex_md5("1"));
}

TEST_SUITE_END();
