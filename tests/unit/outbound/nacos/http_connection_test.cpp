#include "outbound/nacos/http_connection.hpp"

#include <optional>

#include <boost/asio/post.hpp>
#include <doctest/doctest.h>

TEST_SUITE_BEGIN("connections to Nacos over HTTP");

using namespace nacre;

namespace {

struct state_listener final : nacos_listener {
  void on_open() override { state = "open"; }
  void on_push(const std::string&, const std::string&) override {}
  void on_closed(const std::string& why) override { state = why; }

  std::string state;
};

} // namespace

TEST_CASE("the connection is lost if the search for changes fails twice in a row") {
  boost::asio::io_context io;
  int failures = 0;
  auto send = [&](const http_query& x, std::chrono::milliseconds,
                  std::function<void(nacos_page)> done) {
    nacos_page answer{"", 200, R"({"status":"UP","hosts":[]})"};
    if (x.target.starts_with("/v1/ns/catalog/services")) {
      answer = {"end of stream", 0, ""};
      ++failures;
    }
    boost::asio::post(io, [done = std::move(done), answer] { done(answer); });
  };
  auto listener = std::make_shared<state_listener>();
  auto connection = open_http_connection(io, "old:8848", send, listener);
  io.poll();
  connection->send("SubscribeServiceRequest",
                   R"({"namespace":"public","groupName":"G","serviceName":"shop"})",
                   [](const nacos_answer&) {});
  while (listener->state == "open" && failures < 3)
    io.run_one();
  CHECK(listener->state == "old:8848: end of stream");
  connection.reset();
  io.poll();
}

TEST_CASE("a copy doesn't count as removed if Nacos can't say whose it is") {
  boost::asio::io_context io;
  auto send = [&](const http_query& x, std::chrono::milliseconds,
                  std::function<void(nacos_page)> done) {
    bool is_look = x.method == "GET" && x.target == "/v1/ns/instance";
    nacos_page answer{"", is_look ? 503U : 200U, x.method == "GET" ? R"({"status":"UP"})" : "ok"};
    boost::asio::post(io, [done = std::move(done), answer] { done(answer); });
  };
  auto connection = open_http_connection(io, "old:8848", send, std::make_shared<state_listener>());
  io.poll();
  auto succeeds = [&](const std::string& type) {
    std::optional<bool> is_ok;
    connection->send("InstanceRequest",
                     R"({"namespace":"public","groupName":"G","serviceName":"shop","type":")" + type
                       + R"(","instance":{"ip":"10.0.0.1","port":80,"ephemeral":true}})",
                     [&](const nacos_answer& x) { is_ok = x.ok(); });
    io.poll();
    REQUIRE(is_ok);
    return *is_ok;
  };
  CHECK(succeeds("registerInstance"));
  CHECK_FALSE(succeeds("deregisterInstance"));
  connection.reset();
  io.poll();
}

TEST_SUITE_END();
