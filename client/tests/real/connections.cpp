#include <atomic>
#include <iostream>
#include <list>

#include "real_server.hpp"

using namespace real;

namespace {

/// A provider and its consumer. Several of them return to a server in different orders.
struct pair_of_clients {
  explicit pair_of_clients(const std::string& service)
    : registered(provider.register_instance(service, 80)),
      seen(consumer.subscribe(service, [this](const nacre::service_change& change) {
        losses += !change.removed().empty();
      })) {}

  std::atomic<int> losses = 0;
  nacre::client provider{options()}, consumer{options()};
  nacre::registration registered;
  nacre::subscription seen;
};

/// Returns when the server has been killed, and is ready again.
void restart_server() {
  std::cout << "restart the server" << std::endl;
  std::string answer;
  REQUIRE(std::getline(std::cin, answer).good());
}

void check_that_it_works(const nacre::client_options& chosen, const std::string& name) {
  nacre::client registry(chosen);
  REQUIRE_OK(registry.register_instance(own(name), 80).wait(patience));
  REQUIRE_OK(publish_in_turn(registry, own(name), "1"));
}

} // namespace

TEST_SUITE_BEGIN("connections");

TEST_CASE("the client uses HTTP only if it must") {
  std::atomic<int> fallbacks = 0;
  check_that_it_works(options().log_to([&](nacre::log_level, std::string_view text) {
    fallbacks += text.find("uses HTTP") != text.npos;
  }),
                      "protocol");
  CHECK(fallbacks == (is_at_least(2, 0) ? 0 : 1));
}

TEST_CASE("the context path can be written as for Java") {
  check_that_it_works(options().set("contextPath", "/nacos"), "context-path");
  check_that_it_works(options().set("serverAddr", "http://" + variable("SERVER") + "/nacos"),
                      "url");
}

TEST_CASE("a wrong password is reported") {
  nacre::client registry(options().login(variable("USER"), "wrong"));
  CHECK_FAILS(access_denied, registry.publish_config(own("denied"), "1").wait());
  CHECK_FAILS(access_denied, registry.register_instance(own("denied"), 80).wait(patience));
}

TEST_CASE("a user of one namespace can't use another one") {
  if (variable("NAMESPACE").empty())
    return;
  nacre::client registry(options().namespace_id(""));
  CHECK_FAILS(access_denied, registry.publish_config(own("foreign"), "1").wait());
  CHECK_FAILS(access_denied, registry.watch_config(own("foreign")).wait(patience));
  CHECK_FAILS(access_denied, registry.register_instance(own("foreign"), 80).wait(patience));
  CHECK_FAILS(access_denied, registry.subscribe(own("foreign")).wait(patience));
}

TEST_SUITE_END();

TEST_CASE("consumers keep their instances while the server restarts"
          * doctest::test_suite("restart")) {
  std::list<pair_of_clients> pairs;
  for (int i = 0; i < 6; ++i)
    pairs.emplace_back(own("restart-" + std::to_string(i)));
  for (auto& x : pairs)
    REQUIRE(comes_to_list(x.seen, {80}));
  auto& registry = pairs.front().consumer;
  REQUIRE_OK(publish_in_turn(registry, own("restart"), "before"));
  auto watch = registry.watch_config(own("restart"));
  REQUIRE(comes_to_show(watch, "before"));

  restart_server();

  // Only the new server can list the new weight.
  for (auto& x : pairs)
    x.registered.update({"", 80, 2});
  for (auto& x : pairs) {
    CHECK(eventually([&] {
      auto found = x.seen.select_one();
      return found && found->weight == 2;
    }));
    CHECK(x.losses == 0);
  }
  REQUIRE_OK(publish_in_turn(registry, own("restart"), "after"));
  CHECK(comes_to_show(watch, "after"));
}

TEST_CASE("a login that the server doesn't know does no harm"
          * doctest::test_suite("without authentication")) {
  check_that_it_works(options(), "needless-login");
}
