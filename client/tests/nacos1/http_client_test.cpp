// A whole client on servers of Nacos 1.4, in virtual time.
#include <doctest/doctest.h>

#include "tests/nacos1/virtual_nacos.hpp"

TEST_SUITE_BEGIN("HTTP client");

using namespace nacre;
using namespace nacre::sdk;
using namespace nacre::sdk::test;

namespace {

/// Collects the result of a request that is sent once.
template <class T>
struct received {
  std::optional<T> value;
  std::function<void(T)> take() {
    return [this](T x) { value = std::move(x); };
  }
};

} // namespace

TEST_CASE("an instance stays registered by its heartbeats, until it is removed") {
  http_world world;
  auto self = make_instance("");
  self.metadata["version"] = "2";
  self.enabled = false;
  auto shop = world.add("shop", self);
  world.time.pass(10ms);
  CHECK(shop->last.is_registered);
  CHECK(world.a.registered("shop") == "127.0.0.1:80");
  CHECK(world.a.field("shop", "127.0.0.1:80", "metadata") == R"({"version":"2"})");
  CHECK(world.a.field("shop", "127.0.0.1:80", "enable") == "false");
  for (int minute = 0; minute < 10; ++minute) {
    world.time.pass(1min);
    CHECK(world.a.registered("shop") == "127.0.0.1:80");
  }
  CHECK(world.a.calls["POST /v1/ns/instance"] == 1);
  CHECK(world.a.calls["PUT /v1/ns/instance/beat"] == 119);
  world.client->registered().remove("shop", *shop);
  world.time.pass(10ms);
  CHECK(shop->last.is_gone);
  CHECK(world.a.registered("shop") == "");
  world.time.pass(1min);
  CHECK(world.a.calls["PUT /v1/ns/instance/beat"] == 119);
}

TEST_CASE("the server decides how often it gets heartbeats") {
  http_world world;
  world.a.heartbeat_ms = 1000;
  world.add("shop", make_instance("10.0.0.9"));
  world.time.pass(5'100ms);
  world.a.calls.clear();
  world.time.pass(10s);
  CHECK(world.a.calls["PUT /v1/ns/instance/beat"] >= 9);
  world.a.heartbeat_ms = 0; // would be an endless loop
  world.time.pass(2s);
  world.a.calls.clear();
  world.time.pass(10s);
  CHECK(world.a.calls["PUT /v1/ns/instance/beat"] <= 20);
}

TEST_CASE("a server that has lost the instances gets them again with the next heartbeat") {
  http_world world;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  auto other = world.add("shop", make_instance("10.0.0.9", 81));
  world.time.pass(7s);
  world.a.restart();
  CHECK(world.a.registered("shop") == "");
  world.time.pass(5s);
  CHECK(world.a.registered("shop") == "10.0.0.9:80 10.0.0.9:81");
}

TEST_CASE("after lost heartbeats, an instance returns") {
  http_world world;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  world.time.pass(7s);
  int status = 500;
  bool takes_heartbeats = false;
  SUBCASE("the server has a fault") {}
  SUBCASE("the login is no longer valid") { status = 403; }
  SUBCASE("the server has restarted, and only refuses registrations") {
    world.a.restart();
    takes_heartbeats = true;
  }
  world.a.instead = [&](const http_call& x) -> std::optional<http_response> {
    if (x.path.ends_with("instance") || (x.path.ends_with("beat") && !takes_heartbeats))
      return http_response{status, "no"};
    return {};
  };
  world.time.pass(40s);
  CHECK(world.a.registered("shop") == "");
  CHECK(!shop->last.is_registered);
  CHECK(shop->last.problem);
  world.a.instead = {};
  world.time.pass(status == 403 ? 60s : 6s);
  CHECK(world.a.registered("shop") == "10.0.0.9:80");
  CHECK(shop->last.is_registered);
  CHECK(world.status.is_connected);
}

TEST_CASE("an instance stays if the server only refuses its heartbeats") {
  http_world world;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  world.a.instead = [](const http_call& x) {
    return x.path.ends_with("beat") ? std::optional(http_response{500, "no"}) : std::nullopt;
  };
  world.time.pass(40s);
  CHECK(world.a.registered("shop") == "10.0.0.9:80");
  CHECK(shop->last.is_registered);
}

TEST_CASE("a single response of a proxy without its server changes nothing") {
  http_world world;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  world.time.pass(1s);
  int failures = 1;
  world.a.instead = [&](const http_call& x) -> std::optional<http_response> {
    if (x.path.ends_with("beat") && failures-- > 0)
      return http_response{502, "<html>Bad Gateway</html>"};
    return {};
  };
  world.time.pass(1min);
  CHECK(failures < 0);
  CHECK(world.a.calls["POST /v1/ns/instance"] == 1);
  CHECK(world.status.server == "a:8848");
}

TEST_CASE("an instance that is removed while the server gets it again does not return") {
  http_world world;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  world.time.pass(4'900ms);
  world.a.restart();
  // The heartbeat and its answer take 4 ms.
  while (world.a.calls["PUT /v1/ns/instance/beat"] == 0)
    world.time.pass(1ms);
  world.time.pass(1ms);
  world.client->registered().remove("shop", *shop);
  world.time.pass(10s);
  CHECK(world.a.calls["POST /v1/ns/instance"] == 2);
  CHECK(world.a.registered("shop") == "");
}

TEST_CASE("ports can be added, changed and removed") {
  http_world world;
  auto first = world.add("shop", make_instance("10.0.0.9", 80));
  auto second = world.add("shop", make_instance("10.0.0.9", 81));
  world.time.pass(1s);
  CHECK(world.a.registered("shop") == "10.0.0.9:80 10.0.0.9:81");
  auto changed = make_instance("10.0.0.9", 81);
  changed.weight = 2.5;
  world.client->registered().update("shop", *second, changed);
  world.client->registered().remove("shop", *first);
  world.time.pass(1s);
  CHECK(world.a.registered("shop") == "10.0.0.9:81");
  CHECK(world.a.field("shop", "10.0.0.9:81", "weight") == "2.5");
  world.time.pass(1min);
  CHECK(world.a.registered("shop") == "10.0.0.9:81");
}

TEST_CASE("lists are read as often as the server wants, also those of services that end") {
  http_world world;
  world.a.add("trade@@stock", "10.0.0.1");
  auto stock = world.follow("trade@@stock");
  world.time.pass(10ms);
  CHECK(stock->addresses() == "10.0.0.1:80");
  CHECK(stock->is_current);
  world.a.add("trade@@stock", "10.0.0.2");
  world.time.pass(3s);
  CHECK(stock->addresses() == "10.0.0.1:80 10.0.0.2:80");
  world.a.cache_ms = 10'000;
  world.time.pass(3s);
  world.a.calls.clear();
  world.time.pass(60s);
  CHECK(world.a.calls["GET /v1/ns/instance/list"] >= 6);
  CHECK(world.a.calls["GET /v1/ns/instance/list"] <= 7);
  CHECK(stock->lists.size() == 2);
  world.a.remove_service("trade@@stock");
  world.time.pass(10s + 15s); // the next query, and the doubt about an empty list
  CHECK(stock->addresses() == "");
  world.client->followed().remove("trade@@stock", *stock);
  world.time.pass(10ms);
  world.a.calls.clear();
  world.time.pass(60s);
  CHECK(world.a.calls["GET /v1/ns/instance/list"] == 0);
}

TEST_CASE("a list stays if the server restarts between two calls") {
  http_world world;
  world.a.add("DEFAULT_GROUP@@stock", "10.0.0.1");
  auto stock = world.follow("stock");
  world.time.pass(1s);
  world.a.restart();
  world.time.pass(10s);
  world.a.add("DEFAULT_GROUP@@stock", "10.0.0.1");
  world.time.pass(1min);
  CHECK(stock->lists.size() == 1);
}

TEST_CASE("a notice over UDP makes the client query the list, and lets it ask less often") {
  http_world world;
  bool arrives = true;
  std::string name = "DEFAULT_GROUP@@stock";
  SUBCASE("with group") {}
  SUBCASE("without group") { name = "stock"; }
  SUBCASE("lost") { arrives = false; }
  world.a.cache_ms = 10'000;
  world.a.push = [&](const std::string&) {
    auto datagram = R"({"type":"dom","data":"{\"name\":\")" + name
                    + R"(\",\"hosts\":[]}","lastRefTime":12345678901234})";
    if (arrives)
      CHECK(world.last_link->receive_datagram(datagram)
            == R"({"type":"push-ack","lastRefTime":"12345678901234","data":""})");
  };
  auto stock = world.follow("stock");
  world.time.pass(1s);
  world.a.add("DEFAULT_GROUP@@stock", "10.0.0.1");
  world.time.pass(arrives ? 10ms : 3000ms);
  CHECK(stock->addresses() == "10.0.0.1:80");
  world.a.calls.clear();
  world.time.pass(1min);
  CHECK(world.a.calls["GET /v1/ns/instance/list"] >= (arrives ? 6 : 20));
  CHECK(world.a.calls["GET /v1/ns/instance/list"] <= (arrives ? 7 : 23));
  for (auto bad : {"", "{}", "\x1f\x8b", R"({"type":"dom","data":"[]"})", R"({"type":"dump"})"})
    CHECK(world.last_link->receive_datagram(bad) == "");
}

TEST_CASE("changes of configurations arrive immediately, also of those that are added later") {
  http_world world;
  world.a.set_config("shop", "1");
  auto shop = world.watch("shop");
  auto missing = world.watch("missing");
  world.time.pass(5s);
  CHECK(shop->contents == std::vector<std::string>{"1"});
  CHECK(missing->contents == std::vector<std::string>{"null"});
  auto later = world.watch("later");
  world.time.pass(10s);
  world.a.set_config("later", "a");
  world.a.set_config("shop", "2");
  world.a.set_config("missing", "b");
  world.time.pass(1100ms);
  CHECK(shop->contents == std::vector<std::string>{"1", "2"});
  CHECK(later->contents == std::vector<std::string>{"null", "a"});
  CHECK(missing->contents == std::vector<std::string>{"null", "b"});
  world.a.remove_config("shop");
  world.time.pass(20ms);
  CHECK(shop->contents.back() == "null");
  CHECK(shop->is_current);
  // Without changes, there is one poll each 30 s, and a comparison each 3 min.
  world.time.pass(10s);
  world.a.calls.clear();
  world.time.pass(10min);
  CHECK(world.a.calls["POST /v1/cs/configs/listener"] <= 25);
  CHECK(world.a.calls["GET /v1/cs/configs"] == 0);
}

TEST_CASE("configurations are published, read and removed") {
  http_world world;
  received<error> done;
  received<result<config>> found;
  world.client->publish("shop", {"a & b=\"ü\"\n", "text", {}, {}}, done.take());
  world.time.pass(10ms);
  CHECK((done.value && !*done.value));
  world.client->get("shop", found.take());
  world.time.pass(10ms);
  REQUIRE((found.value && *found.value));
  CHECK((*found.value)->content == "a & b=\"ü\"\n");
  CHECK(!(*found.value)->md5.empty());
  world.client->remove("shop", done.take());
  world.time.pass(10ms);
  world.client->get("shop", found.take());
  world.time.pass(10ms);
  CHECK(found.value->error().code == error_code::not_found);
}

TEST_CASE("a configuration is replaced only by servers that compare versions") {
  http_world world;
  world.a.set_config("shop", "1");
  received<result<config>> known;
  world.client->get("shop", known.take());
  world.time.pass(10ms);
  received<error> done;
  auto replace = [&](const std::string& content) {
    world.client->replace("shop", **known.value, content, done.take());
    world.time.pass(20ms);
    return done.value->code;
  };
  SUBCASE("1.4") {
    CHECK(replace("2") == error_code::server_error);
    CHECK(done.value->message == "a:8848 has Nacos 1.4.8, which can't compare versions. 2.3.0 can");
    CHECK(world.a.calls["POST /v1/cs/configs"] == 0);
  }
  SUBCASE("2.3") {
    world.a.version = "2.3.0";
    CHECK(replace("2") == error_code::none);
    CHECK(replace("3") == error_code::conflict);
    CHECK(world.a.calls["GET /v1/console/server/state"] == 1);
  }
  SUBCASE("3.1, which has its version at another path") {
    world.a.version = "3.1.0";
    CHECK(replace("2") == error_code::none);
    CHECK(replace("3") == error_code::conflict);
  }
  SUBCASE("3.1, which refuses without a reason, and still has the old version in its cache") {
    world.a.version = "3.1.0";
    world.a.instead = [](const http_call& x) {
      return x.method == "POST" ? std::optional(http_response{500, "false"}) : std::nullopt;
    };
    world.client->replace("shop", **known.value, "2", done.take());
    world.time.pass(1s);
    auto expected = error_code::server_error;
    SUBCASE("a rival was faster") {
      world.a.set_config("shop", "3");
      expected = error_code::conflict;
    }
    SUBCASE("the server has a fault") {}
    world.time.pass(2100ms);
    CHECK(done.value.value().code == expected);
  }
  SUBCASE("a gateway hides the version") {
    world.a.instead = [](const http_call& x) {
      return x.path.ends_with("state") ? std::optional(http_response{404, ""}) : std::nullopt;
    };
    CHECK(replace("2") == error_code::server_error);
    CHECK(world.a.calls["POST /v1/cs/configs"] == 0);
  }
}

TEST_CASE("a configuration that is being published is queried again") {
  http_world world;
  world.a.set_config("shop", "1");
  int status = 0, refusals = 2;
  SUBCASE("as a conflict") { status = 409; }
  SUBCASE("as an invalid request") { status = 400; }
  world.a.instead = [&](const http_call&) -> std::optional<http_response> {
    if (refusals-- > 0)
      return http_response{status, "requested file is being modified, please try later."};
    return {};
  };
  received<result<config>> found;
  world.client->get("shop", found.take());
  world.time.pass(1s);
  REQUIRE((found.value && *found.value));
  CHECK((*found.value)->content == "1");
}

TEST_CASE("an instance that can't even be deregistered doesn't affect the other ports") {
  http_world world;
  auto invalid = make_instance("10.0.0.9", 81);
  invalid.cluster = "no cluster";
  auto bad = world.add("shop", invalid);
  auto good = world.add("shop", make_instance("10.0.0.9"));
  world.time.pass(300ms);
  CHECK(bad->last.problem.code == error_code::invalid_argument);
  CHECK(!good->last.problem);
  CHECK(world.a.registered("shop") == "10.0.0.9:80");
  world.client->registered().remove("shop", *good);
  world.time.pass(300ms);
  CHECK(good->last.is_gone);
  CHECK(world.a.registered("shop") == "");
}

TEST_CASE("services are listed, and persistent instances registered") {
  http_world world;
  received<result<std::vector<std::string>>> names;
  world.client->list_services("DEFAULT_GROUP", names.take());
  received<error> done;
  world.client->set_persistent("db", make_instance("10.0.0.5"), true, done.take());
  world.time.pass(10ms);
  CHECK(**names.value == std::vector<std::string>{"stock"});
  CHECK((done.value && !*done.value));
  world.time.pass(1min);
  CHECK(world.a.registered("db") == "10.0.0.5:80");
  CHECK(world.a.calls["PUT /v1/ns/instance/beat"] == 0);
  world.client->set_persistent("db", make_instance("10.0.0.5"), false, done.take());
  world.time.pass(10ms);
  CHECK(world.a.registered("db") == "");
}

TEST_CASE("a client leaves a server that no longer works, and takes its instances along") {
  http_world world;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  auto stock = world.follow("stock");
  world.b.add("DEFAULT_GROUP@@stock", "10.0.0.1");
  world.time.pass(1s);
  CHECK(world.status.server == "a:8848");
  SUBCASE("it is down") { world.a.is_down = true; }
  SUBCASE("it is silent") { world.a.is_silent = true; }
  SUBCASE("it is starting") {
    world.a.instead = [](const http_call&) {
      return http_response{503, "server is STARTING now, please try again later!"};
    };
  }
  world.time.pass(12s);
  CHECK(world.status.is_connected);
  CHECK(world.status.server == "b:8848");
  CHECK(shop->last.is_registered);
  CHECK(world.b.registered("shop") == "10.0.0.9:80");
  CHECK(stock->addresses() == "10.0.0.1:80");
}

TEST_CASE("garbage changes nothing, and the client leaves the server") {
  http_world world;
  world.a.add("DEFAULT_GROUP@@stock", "10.0.0.1");
  world.b.add("DEFAULT_GROUP@@stock", "10.0.0.1");
  world.a.set_config("shop", "1");
  world.b.set_config("shop", "1");
  auto stock = world.follow("stock");
  auto shop = world.watch("shop");
  world.time.pass(1s);
  std::string garbage;
  SUBCASE("html") { garbage = "<html>%zz"; }
  SUBCASE("nothing") { garbage = ""; }
  SUBCASE("another type") { garbage = R"({"name":1,"hosts":{}})"; }
  SUBCASE("bytes") { garbage = "\xff\x01\x02\xfe"; }
  world.a.instead = [&](const http_call&) { return http_response{200, garbage}; };
  world.time.pass(60s);
  CHECK(stock->addresses() == "10.0.0.1:80");
  CHECK(shop->contents == std::vector<std::string>{"1"});
  CHECK(world.status.server == "b:8848");
}

TEST_CASE("without a server, the client tries again until there is one") {
  http_world world;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  world.time.pass(1s);
  world.a.is_down = world.b.is_down = true;
  world.time.pass(10min);
  CHECK(!world.status.is_connected);
  CHECK(!shop->last.is_registered);
  world.b.is_down = false;
  world.time.pass(6s);
  CHECK(world.b.registered("shop") == "10.0.0.9:80");
}

TEST_CASE("a server without the HTTP API is not used") {
  http_world world;
  for (auto server : {&world.a, &world.b})
    server->instead = [](const http_call&) { return http_response{404, ""}; };
  world.time.pass(1min); // still connected, because nothing is asked
  world.a.is_down = true;
  world.follow("stock");
  world.time.pass(1s);
  world.a.is_down = false;
  world.time.pass(10s);
  CHECK(!world.status.is_connected);
  CHECK(world.status.problem.message.ends_with(":8848 has no HTTP API for clients"));
}

TEST_CASE("a list that the server withholds affects nothing else") {
  http_world world;
  world.a.instead = [](const http_call& x) {
    return x.path.ends_with("instance/list") ? std::optional(http_response{503, "not yet"})
                                             : std::nullopt;
  };
  auto absent = world.follow("absent");
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  world.time.pass(1min);
  CHECK(world.logs == std::vector<std::string>{"connected to a:8848"});
  CHECK(shop->last.is_registered);
  CHECK(absent->problem.code == error_code::unavailable);
  world.a.instead = {};
  world.time.pass(6s);
  CHECK(absent->is_current);
}

TEST_CASE("a request goes to the next server if its own one no longer works") {
  http_world world;
  world.b.set_config("shop", "1");
  world.a.instead = [](const http_call& x) {
    return x.path.ends_with("metrics") ? http_response{200, R"({"status":"DOWN"})"}
                                       : http_response{503, "server is DOWN now"};
  };
  SUBCASE("it is not ready") {}
  SUBCASE("it is down") { world.a.is_down = true; }
  received<result<config>> found;
  world.client->get("shop", found.take());
  world.time.pass(1s);
  REQUIRE((found.value && *found.value));
  CHECK((*found.value)->content == "1");
}

TEST_CASE("lists and configurations are not current while their polls fail") {
  http_world world;
  http_response refusal{403, "no"};
  auto expected = error_code::server_error;
  SUBCASE("denied") { expected = error_code::access_denied; }
  SUBCASE("a fault") { refusal.status = 500; }
  SUBCASE("too many requests") { refusal.status = 429; }
  SUBCASE("starting") {
    refusal.status = 503;
    expected = error_code::unavailable;
  }
  world.a.add("DEFAULT_GROUP@@stock", "10.0.0.2");
  auto stock = world.follow("stock");
  auto shop = world.watch("shop");
  world.time.pass(1s);
  world.a.instead = [&](const http_call& x) {
    return x.path.ends_with("metrics") ? std::nullopt : std::optional(refusal);
  };
  world.time.pass(50s);
  CHECK(!stock->is_current);
  CHECK(!shop->is_current);
  CHECK(stock->problem.code == expected);
  CHECK(stock->addresses() == "10.0.0.2:80");
  CHECK(std::count(world.logs.begin(), world.logs.end(), "connected to a:8848") == 1);
  CHECK(world.status.server == "a:8848");
  world.a.instead = {};
  world.time.pass(2min);
  world.a.add("DEFAULT_GROUP@@stock", "10.0.0.1");
  world.a.set_config("shop", "1");
  world.time.pass(4s);
  CHECK((stock->is_current && shop->is_current));
  CHECK(stock->addresses() == "10.0.0.1:80 10.0.0.2:80");
  CHECK(shop->contents.back() == "1");
}

TEST_CASE("an instance that is removed without a connection is deregistered by the next one") {
  http_world world;
  world.b.is_down = true;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  std::string others;
  SUBCASE("alone") {}
  SUBCASE("besides another port") {
    world.add("shop", make_instance("10.0.0.9", 81));
    others = "10.0.0.9:81";
  }
  world.time.pass(4900ms);
  world.a.is_down = true;
  world.time.pass(1s);
  REQUIRE(!world.status.is_connected);
  world.client->registered().remove("shop", *shop);
  world.time.pass(200ms);
  CHECK(!shop->last.is_gone);
  world.a.is_down = false;
  world.time.pass(3s);
  CHECK(shop->last.is_gone);
  CHECK(world.a.registered("shop") == others);
}

TEST_CASE("without a connection, an instance counts as removed once servers have dropped it") {
  http_world world;
  auto shop = world.add("shop", make_instance("10.0.0.9"));
  world.time.pass(1s);
  world.a.is_down = world.b.is_down = true;
  world.client->registered().remove("shop", *shop);
  world.time.pass(29s);
  CHECK(!shop->last.is_gone);
  world.time.pass(2s);
  CHECK(shop->last.is_gone);
}

TEST_CASE("a replacement that the connection has sent twice has an unknown result") {
  http_world world;
  world.a.version = "2.3.0";
  world.a.instead = [](const http_call& x) {
    http_response refusal{500, "Cas publish fail, server md5 may have changed.", {}, true};
    return x.method == "POST" ? std::optional(refusal) : std::nullopt;
  };
  received<error> done;
  world.client->replace("shop", {"1", "text", "md5", {}}, "2", done.take());
  world.time.pass(1s);
  CHECK(done.value.value().code == error_code::timeout);
}

TEST_SUITE_END();
