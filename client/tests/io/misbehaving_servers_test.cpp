// Real connections to servers on loopback that do what they should not.
#include <csignal>
#include <utility>

#include <doctest/doctest.h>

#include <nacre/client.hpp>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/io/connected_client.hpp"
#include "tests/io/loopback_server.hpp"
#include "tests/kit/tls_identity.hpp"

TEST_SUITE_BEGIN("misbehaving servers");

using namespace nacre;
using namespace nacre::sdk;
using namespace nacre::sdk::test;
using namespace std::chrono_literals;

namespace {

using steady = std::chrono::steady_clock;

/// Answers like Nacos, except for one type.
scripted_server::script except(const std::string& type, std::optional<message> answer) {
  return
    [=](const message& x) { return x.type == type ? answer : scripted_server::usual_answer(x); };
}

} // namespace

TEST_CASE("a good server gets requests, and its pushes arrive") {
  loopback_server server(serve_both(scripted_server::usual_answer, {}, [](scripted_server& x) {
    if (x.received.back().type == "SubscribeServiceRequest")
      x.push("NotifySubscriberRequest", R"({"requestId":"1"})");
    return true;
  }));
  connected_client client(options_for(server.address()));
  REQUIRE(client.opens());
  CHECK(client.opened->address == server.address());
  CHECK(client.opened->local_ip == "127.0.0.1");
  CHECK(!client.ask("SubscribeServiceRequest").problem);
  CHECK(client.wait([&] { return client.pushes.size() == 1; }));
}

TEST_CASE("nothing listens, or the address is wrong") {
  std::string address, expected;
  auto code = error_code::unavailable;
  SUBCASE("refused") {
    loopback_server server([](auto&) {});
    address = server.address();
    expected = address + ": Connection refused";
  }
  SUBCASE("no address") {
    address = "10.0.0.1:port";
    expected = "10.0.0.1:port is not a valid address";
    code = error_code::invalid_argument;
  }
  connected_client client(options_for(address));
  auto why = client.end();
  CHECK(why.code == code);
  CHECK(why.message == expected);
  CHECK(client.ask("A").problem.code == error_code::unavailable);
}

TEST_CASE("silence after accepting ends the attempt after 3 s, and destroying never waits") {
  loopback_server server([](served_connection& x) {
    while (!x.read().empty()) {
    }
  });
  auto start = steady::now();
  SUBCASE("waiting") {
    connected_client client(options_for(server.address()));
    CHECK(client.end().code == error_code::timeout);
    CHECK(steady::now() - start < 3500ms);
  }
  SUBCASE("destroying") {
    {
      connected_client client(options_for(server.address()));
    }
    CHECK(steady::now() - start < 500ms);
  }
}

TEST_CASE("a connection that ends within a message, or with GOAWAY, answers all requests") {
  std::string reason;
  bool goes_away = false;
  SUBCASE("within a message") {}
  SUBCASE("GOAWAY") { goes_away = true; }
  loopback_server server([&](served_connection& connection) {
    scripted_server script(except("A", std::nullopt));
    serve_grpc(connection, script, connection.read(), [&](scripted_server& x) {
      if (x.received.empty() || x.received.back().type != "A")
        return true;
      if (goes_away) {
        x.go_away();
        connection.write(x.collect());
        return true;
      }
      x.push("NotifySubscriberRequest", std::string(10'000, ' '));
      connection.write(x.collect().substr(0, 5'000));
      return false;
    });
  });
  connected_client client(options_for(server.address()));
  REQUIRE(client.opens());
  auto got = client.ask("A", "{}", 1s);
  CHECK(got.problem.code == (goes_away ? error_code::timeout : error_code::unavailable));
  if (goes_away) // the server accepts no more requests
    CHECK(client.ask("HealthCheckRequest").problem.code == error_code::unavailable);
  CHECK(client.end().code == error_code::unavailable);
}

TEST_CASE("pushes of 10 MiB arrive, and larger ones end the connection") {
  std::size_t size = 10 * 1024 * 1024 - 100;
  SUBCASE("10 MiB") {}
  SUBCASE("more") { size += 100; }
  bool has_pushed = false; // the function below also runs for each window update
  loopback_server server(serve_both(scripted_server::usual_answer, {}, [&](scripted_server& x) {
    if (x.received.back().type == "A" && !std::exchange(has_pushed, true))
      x.push("NotifySubscriberRequest", "{\"a\":\"" + std::string(size - 8, 'x') + "\"}");
    return true;
  }));
  connected_client client(options_for(server.address()));
  REQUIRE(client.opens());
  client.ask("A");
  client.wait([&] { return !client.pushes.empty() || client.closed; }, 60s);
  if (size < 10 * 1024 * 1024 - 50)
    CHECK((!client.pushes.empty() && client.pushes[0].body.size() == size));
  else
    CHECK(client.end().message.find("message") != std::string::npos);
}

TEST_CASE("a process created by fork does not keep the connection open") {
  std::atomic<bool> has_ended = false;
  loopback_server server([&](served_connection& connection) {
    scripted_server script;
    serve_grpc(connection, script, connection.read());
    has_ended = true;
  });
  auto client = std::make_unique<connected_client>(options_for(server.address()));
  REQUIRE(client->opens());
  auto child = ::fork();
  if (child == 0) {
    ::pause();
    ::_exit(0);
  }
  client.reset();
  for (int i = 0; i < 500 && !has_ended; ++i)
    std::this_thread::sleep_for(10ms);
  CHECK(has_ended);
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
}

TEST_CASE("a request is repeated until a slow server has registered the connection") {
  std::atomic<int> refusals = 4;
  loopback_server server(serve_both([&](const message& x) {
    return x.type == "ConfigRemoveRequest" && refusals-- > 0
             ? scripted_server::error_response(301, "Connection is unregistered.")
             : scripted_server::usual_answer(x);
  }));
  nacre::client registry(nacre::client_options(server.address())
                           .set("nacos.server.grpc.port.offset", "0")
                           .timeout(std::chrono::minutes(1)));
  CHECK(registry.remove_config("a").wait().message == "");
}

TEST_SUITE_END();
