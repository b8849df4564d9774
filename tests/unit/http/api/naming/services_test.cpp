#include "protocol/text/json_reader.hpp"
#include "tests/kit/http_api.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <memory>
#include <string>

TEST_SUITE_BEGIN("services");

using namespace nacre;
using namespace nacre::test;

TEST_CASE("service/names matches the expression against group and name (Nacos searchServiceName)") {
  http_node node;
  for (auto name : {"SHOP@@orders", "SHOP@@users", "orders"})
    node.done(http_method::post,
              "/nacos/v1/ns/instance?ip=10.1.1.1&port=80&serviceName=" + std::string(name));
  auto count = [&](const std::string& expression) {
    auto text = node.done(http_method::get, "/nacos/v1/ns/service/names?expr=" + expression);
    json_document document(text);
    return document.root()["count"].number().value_or(-1);
  };
  CHECK(count("SHOP") == 2);
  CHECK(count("SHOP@@orders") == 1);
  CHECK(count("SHOP.*ers") == 2);
  CHECK(count("orders") == 2);
  CHECK(count("") == 3);
  CHECK(count("shop") == 0);
}

TEST_CASE("long pages of service names are read in the background") {
  node_fixture node;
  int aside = 0;
  api_environment environment{node.context, "10.1.1.1"};
  environment.queues = [&](queue_kind, const std::string&, const queued_job& read) {
    ++aside;
    read(nullptr);
    return outcome{};
  };
  router routes(environment);
  auto sink = std::make_shared<keeping_sink>();
  // Spring Cloud requests this page size.
  auto ask = [&](const std::string& size = "2147483647") {
    return routes.handle(
      request_of(http_method::get, "GET", "/nacos/v1/ns/service/list?pageNo=1&pageSize=" + size),
      sink);
  };
  for (int i = 0; i < 5'000; ++i)
    node.register_instance("s" + std::to_string(i), "10.0.0.1");
  node.settle();
  auto few = ask();
  REQUIRE(few);
  CHECK(body_of(*few).starts_with(R"({"count":5000,"doms":["s0",)"));
  CHECK(aside == 0);
  node.register_instance("s", "10.0.0.1");
  node.settle();
  CHECK(ask("5000"));
  CHECK(aside == 0);
  CHECK_FALSE(ask());
  CHECK(aside == 1);
  REQUIRE(sink->kept.size() == 1);
  CHECK(body_of(sink->kept.front()).starts_with(R"({"count":5001,"doms":["s","s0",)"));
}

TEST_SUITE_END();
