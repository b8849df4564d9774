#include "http/server/work_queue.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <future>

TEST_SUITE_BEGIN("work queue");

using namespace nacre;

TEST_CASE("jobs of different addresses take turns") {
  std::promise<void> may_begin, ended;
  std::string order;
  auto load = std::make_shared<queue_load>();
  work_queue queue("queue", {.waiting_max = 100}, load);
  queue.post("z", [begins = may_begin.get_future().share()](auto&) { begins.wait(); });
  for (std::string name : {"a1", "a2", "a3", "b1", "b2", "c1"})
    queue.post(name.substr(0, 1), [&order, name](auto&) { order += name + ' '; });
  queue.post("d", [](auto&) {});
  queue.post("a", [&](auto&) { ended.set_value(); });
  may_begin.set_value();
  ended.get_future().wait();
  CHECK(order == "a1 b1 c1 a2 b2 a3 ");
  CHECK(load->waiting == 0);
  queue.stop();
}

TEST_CASE("one address can't fill the queue") {
  std::promise<void> begun, may_end, last;
  auto end = may_end.get_future();
  auto load = std::make_shared<queue_load>();
  work_queue queue("queue", {.waiting_max = 100}, load);
  queue.post("a", [&](auto&) {
    begun.set_value();
    end.wait();
  });
  begun.get_future().wait(); // it is running, so it no longer waits
  for (int i = 0; i < 25; ++i)
    CHECK(queue.post("a", [](auto&) {}).ok());
  CHECK_FALSE(queue.post("a", [](auto&) {}).ok());
  for (int i = 0; i < 75; ++i)
    CHECK(queue.post(i < 25 ? "b" : i < 50 ? "c" : "d", [](auto&) {}).ok());
  CHECK_FALSE(queue.post("e", [](auto&) {}).ok()); // 100 in total
  CHECK(load->waiting == 100);
  CHECK(load->refused.total() == 2);
  may_end.set_value();
  auto posts_last = [&] { return queue.post("e", [&](auto&) { last.set_value(); }).ok(); };
  while (!posts_last())
    std::this_thread::yield();
  last.get_future().wait();
  CHECK(queue.post("a", [](auto&) {}).ok());
  queue.stop();
  CHECK_FALSE(queue.post("a", [](auto&) {}).ok());
}

TEST_CASE("a job waits until an earlier one has released its slot") {
  work_slot first, second;
  std::promise<void> both_held;
  std::promise<bool> third;
  std::atomic<bool> is_released{false};
  work_queue queue("queue", {.slots = 2, .slot_timeout = std::chrono::hours(1)});
  queue.post("a", [&](auto& slot) { first = slot; });
  queue.post("a", [&](auto& slot) {
    second = slot;
    both_held.set_value();
  });
  queue.post("a", [&](auto&) { third.set_value(is_released); });
  both_held.get_future().wait();
  auto result = third.get_future();
  CHECK(result.wait_for(milliseconds(50)) == std::future_status::timeout);
  is_released = true;
  first.reset();
  CHECK(result.get());
}

TEST_CASE("a slot that is never released blocks neither the queue nor its stop") {
  work_slot kept;
  std::promise<void> held, next;
  auto has_timeout = false;
  SUBCASE("the queue") { has_timeout = true; }
  SUBCASE("the stop") {}
  work_queue queue("queue",
                   {.slots = 1, .slot_timeout = milliseconds(has_timeout ? 10 : 3'600'000)});
  queue.post("a", [&](auto& slot) {
    kept = slot;
    held.set_value();
  });
  queue.post("b", [&](auto&) { next.set_value(); });
  held.get_future().wait();
  auto has_run = next.get_future();
  if (has_timeout)
    has_run.wait();
  queue.stop();
  CHECK((has_run.wait_for(milliseconds(0)) == std::future_status::ready) == has_timeout);
}

TEST_SUITE_END();
