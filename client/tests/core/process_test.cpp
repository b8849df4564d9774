#include <doctest/doctest.h>

#include <chrono>
#include <thread>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include <nacre/testing.hpp>

#include "core/in_child.hpp"

using namespace nacre;
using namespace nacre::sdk::test;
using namespace std::chrono_literals;

// Clients with threads and sockets, on a server of this process that never answers.
TEST_SUITE_BEGIN("processes");

namespace {

struct silent_server {
  int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  int port = 0;

  silent_server() {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto size = static_cast<socklen_t>(sizeof address);
    REQUIRE(::bind(socket, reinterpret_cast<sockaddr*>(&address), size) == 0);
    REQUIRE(::listen(socket, 100) == 0);
    REQUIRE(::getsockname(socket, reinterpret_cast<sockaddr*>(&address), &size) == 0);
    port = ntohs(address.sin_port);
  }
  ~silent_server() { ::close(socket); }
  silent_server(const silent_server&) = delete;
  silent_server& operator=(const silent_server&) = delete;

  /// Clients connect to this port plus 1000.
  client_options options() const {
    return client_options("127.0.0.1:" + std::to_string(port - 1000))
      .log_to([](log_level, std::string_view) {});
  }
};

double seconds(const std::function<void()>& work) {
  auto start = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

} // namespace

TEST_CASE("nothing waits for a server, except the functions that say so"
          * doctest::test_suite("timed")) {
  silent_server server;
  CHECK(seconds([&] {
          client registry(server.options());
          auto shop = registry.register_instance("shop", 8080);
          auto stock = registry.subscribe("stock", [](const service_change&) {});
          auto text = registry.watch_config("a.yaml");
          auto request = registry.get_config("a.yaml");
          CHECK(stock.select_one() == nullptr);
          CHECK(!registry.status().connected);
        })
        < 0.9);
}

TEST_CASE("waiting ends in time" * doctest::test_suite("timed")) {
  silent_server server;
  client registry(server.options().timeout(100ms));
  auto shop = registry.register_instance("shop", 8080);
  auto stock = registry.subscribe("stock");
  CHECK(seconds([&] { CHECK(shop.wait(50ms).code == error_code::unavailable); }) < 0.5);
  CHECK(seconds([&] { CHECK(stock.wait(50ms).code == error_code::unavailable); }) < 0.5);
  CHECK(seconds([&] {
          CHECK(registry.get_config("a.yaml").wait().error().code == error_code::unavailable);
        })
        < 0.5);
}

TEST_CASE("a thread that waits returns when another one closes the client") {
  silent_server server;
  client registry(server.options());
  auto stock = registry.subscribe("stock");
  std::thread closing([&] {
    std::this_thread::sleep_for(20ms);
    registry.close();
  });
  CHECK(seconds([&] { CHECK(stock.wait(30s).code == error_code::closed); }) < 5);
  closing.join();
}

TEST_CASE("after fork, the child's copy does nothing, and the parent continues"
          * doctest::skip(has_thread_sanitizer)) {
  silent_server server;
  fake_server fake;
  for (auto& options : {server.options(), fake.options()}) {
    auto registry = std::make_unique<client>(options);
    auto shop = registry->register_instance("shop", 8080);
    auto stock = registry->subscribe("stock", [](const service_change&) {});
    auto request = registry->get_config("a.yaml");
    // Is waiting during the fork.
    std::thread waiting([&] { (void)stock.wait(300ms); });
    std::this_thread::sleep_for(20ms);
    CHECK(in_child([&] {
            bool is_closed = registry->status().problem.code == error_code::closed
                             && shop.wait().code == error_code::closed
                             && stock.wait().code == error_code::closed
                             && request.wait().error().code == error_code::closed
                             && registry->get_config("b").wait().error().code == error_code::closed
                             && !stock.select_one() && stock.instances().empty();
            shop = {};
            stock = {};
            registry.reset();
            return is_closed ? 0 : 1;
          })
          == 0);
    waiting.join();
    CHECK(registry->status().problem.code != error_code::closed);
  }
  client registry(fake.options());
  auto shop = registry.register_instance("shop", 8080);
  in_child([&] {
    shop = {};
    return 0;
  });
  CHECK(fake.instances("shop").size() == 1);
}

TEST_CASE("a child can create its own client" * doctest::skip(has_thread_sanitizer)) {
  silent_server server;
  client registry(server.options());
  CHECK(in_child([&] {
          client own(server.options());
          auto stock = own.subscribe("stock");
          return stock.wait(50ms).code == error_code::unavailable ? 0 : 1;
        })
        == 0);
}

TEST_CASE("a static client, and one in the log of itself, can end with the process"
          * doctest::skip(has_thread_sanitizer)) {
  silent_server server;
  for (bool in_log : {false, true})
    CHECK(in_child([&] {
            static std::unique_ptr<client> registry;
            auto options = server.options().timeout(20ms);
            if (in_log)
              options.log_to([](log_level, std::string_view) { std::exit(3); });
            registry = std::make_unique<client>(options);
            if (in_log)
              std::this_thread::sleep_for(20s);
            std::exit(3);
            return 1;
          })
          == 3);
}

TEST_CASE("invalid options are errors of each function") {
  std::string log;
  client registry(client_options("").log_to([&](log_level, std::string_view x) { log += x; }));
  auto shop = registry.register_instance("shop", 8080);
  CHECK(shop.wait().code == error_code::invalid_argument);
  CHECK(registry.get_config("a").wait().error().code == error_code::invalid_argument);
  CHECK(registry.status().problem.code == error_code::invalid_argument);
  CHECK(log == "there is no address of a server");
}

TEST_SUITE_END();
