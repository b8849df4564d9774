// How processes end while servers hang, with servers on loopback.
#include <doctest/doctest.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <memory>

#include <unistd.h>

#include <nacre/client.hpp>

#include "core/in_child.hpp"
#include "tests/io/loopback_server.hpp"

TEST_SUITE_BEGIN("exit");

using namespace nacre;
using namespace nacre::sdk::test;
using namespace std::chrono_literals;

namespace {

using steady = std::chrono::steady_clock;

/// Reads requests, but never answers.
void hang(served_connection& x) {
  while (!x.read().empty()) {
  }
}

/// Returns how long a process with a client needs to exit.
steady::duration exit_time(const std::string& servers, bool is_registered_first) {
  static int ends[2];
  static steady::time_point start;
  REQUIRE(::pipe(ends) == 0);
  CHECK(in_child([&] {
          // Runs after the destructors, and skips the search for leaks, which can take seconds.
          std::atexit([] {
            auto took = steady::now() - start;
            std::_Exit(::write(ends[1], &took, sizeof took) == sizeof took ? 3 : 1);
          });
          static client registry(client_options(servers).log_to([](log_level, auto) {}));
          static auto shop = registry.register_instance("shop", 8080);
          static auto stock = registry.subscribe("stock", [](const service_change&) {});
          static auto limits = registry.watch_config("limits");
          auto request = registry.get_config("limits");
          if (shop.wait(is_registered_first ? 5s : 50ms) && is_registered_first)
            return 1;
          start = steady::now();
          std::exit(3);
        })
        == 3);
  ::close(ends[1]); // or reading would never end if the child has written nothing
  steady::duration took{};
  REQUIRE(::read(ends[0], &took, sizeof took) == sizeof took);
  ::close(ends[0]);
  return took;
}

} // namespace

TEST_CASE("a process exits within a second while all servers hang"
          * doctest::skip(has_thread_sanitizer)) {
  bool is_registered_first = false;
  SUBCASE("always") {}
  SUBCASE("since its instance was registered") { is_registered_first = true; }
  auto serve = [&](served_connection& x) {
    scripted_server script;
    if (is_registered_first)
      serve_grpc(x, script, x.read(), [](scripted_server& server) {
        return std::none_of(server.received.begin(), server.received.end(),
                            [](auto& each) { return each.type == "InstanceRequest"; });
      });
    hang(x);
  };
  loopback_server first(serve), second(serve);
  auto servers = "127.0.0.1:" + std::to_string(first.port - 1000)
                 + ",127.0.0.1:" + std::to_string(second.port - 1000);
  // A busy machine delays some attempts, but not all of them.
  auto fastest = steady::duration::max();
  for (int i = 0; i < 10 && fastest >= 1s; ++i)
    fastest = std::min(fastest, exit_time(servers, is_registered_first));
  CHECK(fastest < 1s);
}

TEST_SUITE_END();
