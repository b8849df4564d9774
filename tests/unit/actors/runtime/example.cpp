// Runs the code of actors/runtime/README.md. A program of its own, so that it has no other actors.
#define DOCTEST_CONFIG_IMPLEMENT_WITH_MAIN
#include <doctest/doctest.h>

#include <caf/scheduler/test_coordinator.hpp>
#include <runtime_example.hpp>

namespace {

using namespace nacre;

struct example {
  caf::actor_system_config config;
  caf::actor_system system{config.set("scheduler.policy", caf::atom("testing"))};
  caf::scheduler::test_coordinator& scheduler =
    static_cast<caf::scheduler::test_coordinator&>(system.scheduler());
  example_context_ptr context = std::make_shared<example_context>();
  parent_actor root = system.spawn(parent, context);

  example() { scheduler.run(); }
  ~example() {
    caf::anon_send_exit(root, caf::exit_reason::user_shutdown);
    caf::anon_send_exit(context->counter.get(), caf::exit_reason::user_shutdown);
    scheduler.run();
  }

  void add(int amount) {
    caf::anon_send(context->counter.get(), add_to_total{amount});
    scheduler.run();
  }

  template <class Answer, class Actor, class Message>
  Answer ask(const Actor& actor, Message message) {
    caf::scoped_actor self(system);
    auto pending = self->request(actor, caf::infinite, std::move(message));
    scheduler.run();
    Answer result{};
    pending.receive([&](Answer& x) { result = std::move(x); },
                    [&](const caf::error& x) { FAIL(system.render(x)); });
    return result;
  }
};

} // namespace

TEST_CASE_FIXTURE(example, "a failed counter is replaced by one with the same total") {
  add(2);
  add(3);
  auto first = context->counter.get();
  add(-1);
  auto second = context->counter.get();
  CHECK(second.id() != first.id());
  CHECK(ask<int>(second, ask_total{}) == 5);

  auto status = ask<actor_status>(second, status_request{true, {}});
  CHECK(status.summary == "at 5");
  CHECK(status.details == R"({"total":5})");
  CHECK(status.parent == root.id());
  CHECK(status.restarts == 1);
  CHECK(status.last_failure == "exception: a negative amount");
  CHECK(context->runtime.restarts == 1);
}

TEST_CASE_FIXTURE(example, "the second restart waits") {
  add(-1);
  auto second = context->counter.get();
  add(-1);
  CHECK(context->counter.get().id() == second.id());
  scheduler.trigger_timeouts();
  scheduler.run();
  CHECK(ask<actor_status>(context->counter.get(), status_request{}).restarts == 2);
}

TEST_CASE_FIXTURE(example, "a counter that stops normally stays stopped") {
  caf::anon_send_exit(context->counter.get(), caf::exit_reason::user_shutdown);
  scheduler.run();
  CHECK(ask<actor_status>(root, status_request{}).children.matching == 0);
  CHECK(context->runtime.restarts == 0);
}

TEST_CASE_FIXTURE(example, "messages are counted by their type") {
  add(1);
  add(1);
  auto totals = context->runtime.messages.totals();
  REQUIRE(totals.size() == 1);
  CHECK(totals[0].type->name() == "add_to_total");
  CHECK(totals[0].count == 2);
}
