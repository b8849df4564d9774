// Which services a node remembers for its next start, and what callers over HTTP then get.
#include "actors/node/remembered_services.hpp"

#include "actors/store/store_disk.hpp"
#include "tests/kit/captured_log.hpp"
#include "tests/kit/http_api.hpp"

TEST_SUITE_BEGIN("remembered services");

using namespace nacre;
using namespace nacre::test;

namespace {

constexpr auto java_1 = "Nacos-Java-Client:v1.4.8";

/// One run of a node with default options.
struct node_run : http_node {
  node_run() = default;
  explicit node_run(std::string saved) { services.restore(*context, std::move(saved)); }

  std::string save() {
    settle();
    services.update(*context);
    return services.to_bytes();
  }

  bool withholds(const std::string& service, std::string_view agent = java_1) {
    return ask(http_method::get, "/nacos/v1/ns/instance/list?serviceName=" + service, agent).status
           == 503;
  }

  remembered_services services;
};

std::string saved_with_shop() {
  node_run first;
  first.register_instance("shop", "1.1.1.1");
  return first.save();
}

} // namespace

TEST_CASE("a restarted node withholds only the services that had ephemeral instances") {
  auto saved = [] {
    node_run first;
    CHECK_FALSE(first.withholds("shop"));
    for (auto name : {"shop", "left"})
      first.register_instance(name, "1.1.1.1");
    first.register_instance("database", "1.1.1.2", {}, false);
    first.subscribe("wanted", "10.9.9.9");
    first.advance(2s);
    first.save();
    first.deregister("left", "1.1.1.1");
    return first.save();
  }();
  node_run second(saved);
  CHECK(second.withholds("shop"));
  for (auto name : {"left", "database", "wanted", "unknown", "shop&groupName=other"})
    CHECK_FALSE_MESSAGE(second.withholds(name), name);
}

TEST_CASE("over HTTP, only the SDKs 1.x for Java and Node get an error") {
  node_run node(saved_with_shop());
  CHECK(node.withholds("shop", "Nacos-Java-Client:v1.0.0"));
  for (auto agent : {"", "curl/8", "Nacos-Go-Client:v1.0.1", "Nacos-Python-Client:v0.1.17",
                     "Nacos-Java-Client:v2.10.0", "Nacos-Java-Client:v10.0"})
    CHECK_FALSE_MESSAGE(node.withholds("shop", agent), agent);
}

TEST_CASE("a query of Java's SDK that doesn't subscribe gets Nacos' answer") {
  node_run node(saved_with_shop());
  CHECK(node.withholds("shop&udpPort=5000"));
  CHECK_FALSE(node.withholds("shop&udpPort=0"));
}

TEST_CASE("over HTTP, the C++ client gets an invalid list") {
  node_run node(saved_with_shop());
  auto is_invalid = [&](const std::string& service, std::string_view agent) {
    auto answer = node.ask(http_method::get,
                           "/nacos/v1/ns/instance/list?udpPort=0&serviceName=" + service, agent);
    return body_of(answer).ends_with(R"("valid":false})");
  };
  CHECK(is_invalid("shop", "Nacos-C-Client:v2.0.0 nacre-client/1.0.0"));
  CHECK_FALSE(is_invalid("new", "Nacos-C-Client:v2.0.0 nacre-client/1.0.0"));
  CHECK_FALSE(is_invalid("shop", "Nacos-C-Client:v2.0.0"));
}

TEST_CASE(
  "a service whose last instance left without a deregistration is remembered for a minute") {
  node_run node;
  node.register_instance("shop", "1.1.1.1");
  auto pass = [&](std::chrono::seconds span) {
    for (; span > 0s; span -= 5s) {
      node.subscribe("shop", "10.9.9.9"); // keeps the service's actor alive
      node.advance(5s);
      node.save();
    }
  };
  pass(35s);
  REQUIRE(node.shown("shop").empty());
  pass(50s);
  CHECK(node.services.size() == 1);
  pass(10s);
  CHECK(node.services.size() == 0);
}

TEST_CASE("an empty list is only pushed to subscribers that get Nacos' answer") {
  node_run node(saved_with_shop());
  node.subscribe("shop", "10.9.9.1");
  node.context->push.targets.prove("10.9.9.2", node.now());
  naming::subscribe(*node.context, node.key("shop")->view(), {"10.9.9.2", 5000}, "",
                    {"", "Nacos-Go-Client:v1.0.1"});
  node.advance(3s);
  REQUIRE(node.sink->sent.size() == 1);
  CHECK(node.sink->sent[0].ip == "10.9.9.2");
}

TEST_CASE("a missing service is remembered until the warm-up ends") {
  auto saved = saved_with_shop();
  bool has_ended = false;
  SUBCASE("a second restart during the warm-up") {}
  SUBCASE("one after it") { has_ended = true; }
  {
    node_run second(saved);
    second.advance(has_ended ? 76s : 74s);
    CHECK(second.withholds("shop") == !has_ended);
    CHECK((second.context->warm_up.remembered.get() == nullptr) == has_ended);
    saved = second.save();
  }
  CHECK(node_run(saved).withholds("shop") == !has_ended);
}

TEST_CASE("pages of names have the remembered services until these return, or the warm-up ends") {
  node_run first;
  for (auto name : {"a", "c", "e"})
    first.register_instance(name, "1.1.1.1");
  node_run node(first.save());
  auto page = [&](const std::string& query) {
    node.settle();
    return node.done(http_method::get, "/nacos/v1/ns/service/list?" + query);
  };
  for (auto name : {"b", "c", "d"})
    node.register_instance(name, "1.1.1.1", {}, name[0] == 'c');
  CHECK(page("pageNo=1&pageSize=3") == R"({"count":5,"doms":["a","b","c"]})");
  CHECK(page("pageNo=2&pageSize=3") == R"({"count":5,"doms":["d","e"]})");
  CHECK(page("pageNo=3&pageSize=3") == R"({"count":5,"doms":[]})");
  CHECK(page("pageNo=1&pageSize=9&groupName=other") == R"({"count":0,"doms":[]})");
  node.deregister("c", "1.1.1.1");
  node.settle();
  node.done(http_method::del, "/nacos/v1/ns/service?serviceName=c");
  CHECK(page("pageNo=1&pageSize=9") == R"({"count":4,"doms":["a","b","d","e"]})");
  node.warm_up();
  CHECK(page("pageNo=1&pageSize=9") == R"({"count":2,"doms":["b","d"]})");
}

TEST_CASE("a further instance of a remembered service needs no save") {
  node_run node;
  node.register_instance("shop", "1.1.1.1");
  node.settle();
  CHECK(node.services.update(*node.context));
  node.register_instance("shop", "1.1.1.2");
  node.settle();
  CHECK_FALSE(node.services.update(*node.context));
}

TEST_CASE("damaged bytes are refused as a whole") {
  auto saved = saved_with_shop();
  node_run node;
  for (std::size_t i = 0; i < saved.size(); ++i) {
    auto flipped = saved;
    flipped[i] ^= 1;
    CHECK_THROWS_AS(node.services.restore(*node.context, flipped), store_error);
    CHECK_THROWS_AS(node.services.restore(*node.context, saved.substr(0, i)), store_error);
  }
  CHECK_FALSE(node.withholds("shop"));
}

TEST_CASE("the saved services have a limit") {
  captured_log log;
  node_run node;
  for (char name = 'a'; name < 'f'; ++name)
    node.register_instance(std::string(remembered_services::bytes_max / 4, name), "1.1.1.1");
  CHECK(node.save().size() <= remembered_services::bytes_max);
  CHECK(node.services.size() == 3);
  node.save();
  CHECK(log.count("services-not-saved") == 1);
}

TEST_CASE("Prometheus' discovery waits only for remembered services") {
  CHECK(node_run().get("/nacos/prometheus").status == 200);
  node_run node(saved_with_shop());
  auto status_of = [&](const std::string& path) {
    return node.get("/nacos/prometheus" + path).status;
  };
  for (auto path : {"", "/namespaceId/public", "/namespaceId/public/service/shop"})
    CHECK_MESSAGE(status_of(path) == 503, path);
  for (auto path : {"/namespaceId/other", "/namespaceId/public/service/unknown"})
    CHECK_MESSAGE(status_of(path) == 200, path);
  node.register_instance("shop", "1.1.1.1");
  node.deregister("shop", "1.1.1.1");
  node.settle();
  CHECK(status_of("") == 200);
}

TEST_SUITE_END();
