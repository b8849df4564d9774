#include "bridge/http_connection.hpp"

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

TEST_CASE("a server that fails twice in a row counts as a lost connection") {
  boost::asio::io_context io;
  const nacos_page works{"", 200, R"({"hosts":[]})"};
  auto answer = works;
  auto send = [&](const http_query&, std::chrono::milliseconds,
                  std::function<void(nacos_page)> done) {
    boost::asio::post(io, [done = std::move(done), answer] { done(answer); });
  };
  auto listener = std::make_shared<state_listener>();
  auto connection = open_http_connection(io, "old:8848", send, listener);
  auto state_after = [&](const nacos_page& x) {
    answer = x;
    connection->send("ServiceQueryRequest",
                     R"({"namespace":"public","groupName":"G","serviceName":"shop"})",
                     [](const nacos_answer&) {});
    io.poll();
    return listener->state;
  };
  io.poll();
  const nacos_page fails{"end of stream", 0, ""};
  CHECK(state_after(works) == "open");
  CHECK(state_after(fails) == "open");
  CHECK(state_after(works) == "open");
  CHECK(state_after(fails) == "open");
  CHECK(state_after(fails) == "old:8848: end of stream");
  connection.reset();
  io.poll();
}

TEST_SUITE_END();
