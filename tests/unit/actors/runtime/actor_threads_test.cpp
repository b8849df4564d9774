#include "actors/runtime/actor_threads.hpp"

#include <doctest/doctest.h>

#include <caf/all.hpp>

TEST_SUITE_BEGIN("actor threads");

using namespace nacre;
using namespace std::chrono_literals;

namespace {

/// An actor system configured like that of a node. These tests need real time.
struct threaded_system {
  caf::actor_system_config config;
  caf::actor_system system{loaded()};

  caf::actor_system_config& loaded() {
    config.load<actor_threads>();
    config.set("scheduler.max-threads", 2);
    return config;
  }
};

caf::behavior echo(caf::event_based_actor* self, bool answers) {
  return {[self, answers](int x) {
    auto answer = self->make_response_promise<int>();
    return answers ? answer.deliver(x) : answer;
  }};
}

} // namespace

TEST_CASE("delayed messages arrive when they are due, in whichever order they were sent") {
  threaded_system world;
  caf::scoped_actor self(world.system);
  auto begin = std::chrono::steady_clock::now();
  for (int x : {60, 20, 40, 0})
    self->delayed_send(self, std::chrono::milliseconds(x), x);
  for (int expected : {0, 20, 40, 60})
    self->receive([&](int x) {
      CHECK(x == expected);
      CHECK(std::chrono::steady_clock::now() - begin >= std::chrono::milliseconds(x));
    });
}

TEST_CASE("a request times out only if there is no response") {
  threaded_system world;
  caf::scoped_actor self(world.system);
  auto silent = self->spawn(echo, false);
  auto answers = self->spawn(echo, true);
  self->request(answers, 3600s, 7)
    .receive([](int x) { CHECK(x == 7); }, [](const caf::error&) { FAIL("not answered"); });
  self->request(silent, 10ms, 7)
    .receive([](int) { FAIL("answered"); },
             [](const caf::error& x) { CHECK(x == caf::sec::request_timeout); });
  self->send_exit(silent, caf::exit_reason::user_shutdown);
  self->send_exit(answers, caf::exit_reason::user_shutdown);
}

TEST_CASE("the actor system stops although delayed messages are pending") {
  threaded_system world;
  auto begin = std::chrono::steady_clock::now();
  auto send = [](caf::event_based_actor* self, int messages) {
    for (int i = 0; i < messages; ++i)
      self->delayed_send(self, 3600s, i);
    self->quit();
  };
  world.system.spawn(send, 1'000); // more than CAF's own clock handles at a time
  world.system.await_all_actors_done();
  CHECK(std::chrono::steady_clock::now() - begin < 10s);
}

TEST_SUITE_END();
