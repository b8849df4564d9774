// What real Nacos servers and their proxies do to a bridge.
#include "protocol/access/crypto.hpp"
#include "protocol/text/json_reader.hpp"
#include "tests/kit/linked_site.hpp"
#include "tests/kit/scripted_prober.hpp"
#include <doctest/doctest.h>

TEST_SUITE_BEGIN("bridges with a troubled Nacos");

using namespace nacre;
using namespace std::chrono_literals;
using test::linked_site;

TEST_CASE("the regular comparison repairs what Nacos has forgotten") {
  linked_site site;
  site.nacos->register_instance(1, "shop", "10.2.0.1");
  auto app = site.connect(2);
  site.publish(app, "pay", "10.3.0.1");
  site.nacos->publish_config("a", "1");
  site.run(40s);
  site.nacos->forget_clients();
  site.nacos->register_instance(1, "shop", "10.2.0.2");
  site.nacos->publish_config("a", "2");
  site.run(30s);
  CHECK(site.config("a") == hex_md5("2"));
  site.run(50s);
  CHECK(site.all_show("shop", "10.2.0.1+ 10.2.0.2+"));
  CHECK(site.nacos->all_show("pay", "10.3.0.1"));
}

TEST_CASE("a publication waits until its connection to Nacos is open") {
  linked_site site;
  auto waits = [&] {
    return site.service_status().find(R"("waitingPublications":1)") != std::string::npos;
  };
  site.nacos->cut(true);
  auto app = site.deploy(2, "pay", "10.3.0.1", 1);
  site.run(2s);
  CHECK(waits());
  site.nacos->cut(false);
  site.run(40s);
  CHECK(site.nacos->all_show("pay", "10.3.0.1"));
  CHECK_FALSE(waits());
}

TEST_CASE("new configurations are found within half a minute, however slow a list was") {
  linked_site site;
  auto usual_ms = std::exchange(site.nacos->page_delay_ms, 5'000);
  site.run(60s);
  site.nacos->page_delay_ms = usual_ms;
  site.run(10s);
  site.nacos->publish_config("a", "1");
  site.run(30s);
  CHECK(site.config("a") == hex_md5("1"));
}

TEST_CASE("what a client asks for is looked up immediately, also if no list has it") {
  linked_site site;
  site.nacos->unlisted_service = "ghost";
  site.nacos->failing_status = 500;
  site.nacos->failing_path = "/v1/cs/history/configs";
  site.nacos->register_instance(1, "ghost", "10.2.0.1");
  site.nacos->publish_config("a", "1");
  site.run(5s);
  auto& missing = site.nodes[1].context->bridges.missing;
  missing.note(service_key_view{default_namespace, default_group, "ghost"});
  missing.note(site.key_of("a"));
  site.run(2s);
  CHECK(site.all_show("ghost", "10.2.0.1+"));
  CHECK(site.config("a") == hex_md5("1"));
}

TEST_CASE("a copy that was looked up still follows Nacos after the link has changed") {
  for (std::size_t asked = 0; asked < 3; ++asked) {
    CAPTURE(asked);
    linked_site site;
    site.nacos->unlisted_service = "ghost";
    site.nacos->register_instance(1, "ghost", "10.2.0.1");
    site.run(5s);
    auto& missing = site.nodes[asked].context->bridges.missing;
    missing.note(service_key_view{default_namespace, default_group, "ghost"});
    site.run(2s);
    auto link = site.nodes[0].context->bridges.state.get()->links.at("old");
    link.servers.pop_back();
    site.change(bridges::put_link{link, "12345678"});
    CHECK_FALSE(site.run_until([&] { return !site.all_show("ghost", "10.2.0.1+"); }, 100s));
    site.nacos->deregister("ghost", "10.2.0.1");
    site.run(15s);
    CHECK(site.all_show("ghost", ""));
  }
}

TEST_CASE("a configuration that can't be read is reported, and never taken for removed") {
  for (unsigned status : {404, 503, 403}) {
    CAPTURE(status);
    linked_site site(1, 5s);
    site.nacos->publish_config("a", "1");
    site.run(30s);
    site.nacos->failing_status = status;
    site.nacos->failing_path = "/v1/cs/configs?show";
    site.nacos->publish_config("a", "2");
    site.run(90s);
    CHECK(site.config("a") == hex_md5("1"));
    json_document report(site.config_status());
    CHECK(report.root()["failed"].size() == 1);
    CHECK(report.root()["equal"].number() == 0);
    site.nacos->failing_status = 0;
    site.run(10s);
    CHECK(site.config("a") == hex_md5("2"));
    CHECK(json_document(site.config_status()).root()["problem"].string() == "");
  }
}

TEST_CASE("a data id that Nacos refuses doesn't keep the others from being copied") {
  linked_site site(1, 5s);
  site.nacos->refused_data_id = "助手";
  site.publish_config("助手", "1");
  for (int i = 0; i < 40; ++i)
    site.nacos->publish_config("c" + std::to_string(i), "1");
  site.run(35s);
  json_document report(site.config_status());
  CHECK(report.root()["equal"].number() == 40);
  CHECK(report.root()["problem"].string().value_or("").find("助手") != std::string::npos);
}

TEST_CASE("encrypted configurations stay encrypted") {
  linked_site site(1, 5s);
  site.nacos->publish_config("cipher-aes-db", "stored");
  site.run(30s);
  CHECK(site.config("cipher-aes-db") == hex_md5("stored"));
}

TEST_CASE("settings follow Nacos until an operator changes them in nacre") {
  linked_site site;
  service_key_view shop{default_namespace, default_group, "shop"};
  auto threshold_after = [&](double in_nacos) {
    site.nacos->protect_threshold = in_nacos;
    site.run(70s);
    return site.nodes[0].context->naming.directory.find(shop)->protect_threshold();
  };
  site.nacos->register_instance(1, "shop", "10.2.0.1");
  CHECK(threshold_after(0.25) == 0.25);
  CHECK(threshold_after(0.5) == 0.5);
  service_metadata own;
  own.protect_threshold = 0.125;
  auto write = test::request_change(
    *site.nodes[0].context,
    replicated::update_service{replicated::name_of(*make_service_ref(shop)), own});
  CHECK(threshold_after(0.75) == 0.125);
}

TEST_CASE("an instance whose health Nacos has always hidden gets its true one") {
  linked_site site;
  site.nacos->hides_health = true;
  site.nacos->unhealthy_ip = "10.2.0.1";
  site.nacos->register_instance(1, "shop", "10.2.0.1");
  site.nacos->register_instance(1, "shop", "10.2.0.2");
  site.run(70s);
  CHECK(site.all_show("shop", "10.2.0.1- 10.2.0.2+"));
}

TEST_CASE("a request that is sent while its connection breaks is repeated") {
  linked_site site(1, 5s);
  for (auto type : {"ConfigBatchListenRequest", "ConfigPublishRequest"}) {
    site.nacos->breaking_type = type;
    site.publish_config(type, "1");
    site.run(20s);
    CHECK(site.nacos->configs[type] == "1");
  }
}

TEST_CASE("new services are copied while the database of Nacos is down") {
  linked_site site;
  site.nacos->is_database_down = true;
  site.run(40s);
  site.nacos->register_instance(1, "shop", "10.2.0.1");
  site.run(6s);
  CHECK(site.all_show("shop", "10.2.0.1+"));
  CHECK(site.service_status().find("no answer") != std::string::npos);
}

TEST_CASE("a withdrawal that is lost with its connection leaves no problem behind") {
  linked_site site(1, 5s);
  auto app = site.connect(0);
  site.publish(app, "pay", "10.3.0.1");
  site.run(10s);
  site.nacos->breaking_type = "InstanceRequest";
  site.withdraw(app, "pay");
  site.run(120s);
  REQUIRE(site.nacos->breaking_type.empty());
  CHECK(site.nacos->all_show("pay", ""));
  test::pending_write status;
  caf::anon_send(site.nodes[0].context->bridges.services.get(),
                 describe_bridge{"old", status.ticket()});
  REQUIRE(site.run_until([&] { return status.done(); }, 10s));
  CHECK(json_document(status.results->at(0).text).root()["problem"].string() == "");
}

TEST_SUITE_END();
