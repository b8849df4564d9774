#include "actors/runtime/delay_tasks.hpp"
#include "tests/kit/times.hpp"

#include "actors/runtime/restart_delay.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <random>
#include <set>
#include <string>
#include <vector>

TEST_SUITE_BEGIN("delay tasks");

using namespace nacre;
using namespace nacre::test;

namespace {

/// A task that collects all changes that were merged into it.
struct task {
  std::vector<int> changes;

  void merge(task&& newer) {
    changes.insert(changes.end(), newer.changes.begin(), newer.changes.end());
  }
};

/// `delay_tasks` with plain milliseconds.
struct tasks : delay_tasks<std::string, task> {
  tasks(std::int64_t window_ms, std::size_t tasks_max)
    : delay_tasks(milliseconds(window_ms), tasks_max) {}

  bool submit(const std::string& key, task x, std::int64_t now_ms) {
    return delay_tasks::submit(key, std::move(x), at(now_ms));
  }
  bool submit_later(const std::string& key, task x, std::int64_t now_ms, std::int64_t delay_ms) {
    return delay_tasks::submit_later(key, std::move(x), at(now_ms), milliseconds(delay_ms));
  }
  auto take_due(std::int64_t now_ms, std::size_t max = 1'000'000) {
    return delay_tasks::take_due(at(now_ms), max);
  }
  std::optional<std::int64_t> next_due_ms() const {
    auto due = delay_tasks::next_due();
    return due ? std::optional(to_ms(*due)) : std::nullopt;
  }
};

/// The tasks that ran, sorted by key: `key:change,change;…`
std::string fired(tasks& engine, std::int64_t now_ms) {
  auto due = engine.take_due(now_ms);
  std::sort(due.begin(), due.end(), [](auto& a, auto& b) { return a.first < b.first; });
  std::string text;
  for (auto& [key, one] : due) {
    text += (text.empty() ? "" : ";") + key + ":";
    for (std::size_t i = 0; i < one.changes.size(); ++i)
      text += (i ? "," : "") + std::to_string(one.changes[i]);
  }
  return text;
}

} // namespace

TEST_CASE("the first task of a key that was idle runs immediately") {
  tasks engine(500, 10);
  CHECK_FALSE(engine.next_due_ms());
  CHECK(engine.submit("a", {{1}}, 1000));
  CHECK(engine.next_due_ms() == 1000);
  CHECK(engine.pending() == 1);
  CHECK(fired(engine, 999) == "");
  CHECK(fired(engine, 1000) == "a:1");
  CHECK(engine.pending() == 0);
}

TEST_CASE("further tasks within the window run together at its end") {
  tasks engine(500, 10);
  engine.submit("a", {{1}}, 1000);
  CHECK(fired(engine, 1000) == "a:1");
  engine.submit("a", {{2}}, 1001);
  engine.submit("a", {{3}}, 1499);
  CHECK(engine.pending() == 1);
  CHECK(engine.next_due_ms() == 1500);
  CHECK(fired(engine, 1499) == "");
  CHECK(fired(engine, 1500) == "a:2,3");
  // This started the next window.
  engine.submit("a", {{4}}, 1500);
  CHECK(fired(engine, 1999) == "");
  CHECK(fired(engine, 2000) == "a:4");
}

TEST_CASE("frequent new tasks can't postpone a pending one (Nacos PushDelayTask.merge)") {
  tasks engine(500, 10);
  engine.submit("a", {{0}}, 0);
  fired(engine, 0);
  std::size_t merged = 0;
  for (int now = 1; now < 500; ++now) {
    engine.submit("a", {{now}}, now);
    CHECK(fired(engine, now) == "");
    ++merged;
  }
  auto due = engine.take_due(500);
  REQUIRE(due.size() == 1);
  CHECK(due[0].second.changes.size() == merged);
}

TEST_CASE("each key has its own window") {
  tasks engine(500, 10);
  engine.submit("a", {{1}}, 0);
  engine.submit("b", {{2}}, 0);
  CHECK(fired(engine, 0) == "a:1;b:2");
  engine.submit("a", {{3}}, 100);
  CHECK(fired(engine, 100) == "");
  engine.submit("c", {{4}}, 100);
  CHECK(fired(engine, 100) == "c:4");
  CHECK(fired(engine, 500) == "a:3");
}

TEST_CASE("forgetting many keys wakes the caller once per window") {
  tasks engine(500, 1'000);
  for (int now = 1; now <= 400; ++now) {
    engine.submit(std::to_string(now), {{1}}, now);
    fired(engine, now);
  }
  CHECK(engine.next_due_ms() == 1'000);
  CHECK(fired(engine, 1'000) == "");
  CHECK_FALSE(engine.next_due_ms());
}

TEST_CASE("a key becomes idle after a window without tasks, and is then forgotten") {
  tasks engine(500, 10);
  engine.submit("a", {{1}}, 0);
  fired(engine, 0);
  CHECK(engine.next_due_ms() == 500); // until the key is forgotten
  CHECK(fired(engine, 500) == "");
  CHECK_FALSE(engine.next_due_ms());
  engine.submit("a", {{2}}, 501);
  CHECK(fired(engine, 501) == "a:2");
}

TEST_CASE("the window starts when the task runs, not when it was due") {
  tasks engine(500, 10);
  engine.submit("a", {{1}}, 0);
  CHECK(fired(engine, 300) == "a:1"); // the caller was late
  engine.submit("a", {{2}}, 600);
  CHECK(fired(engine, 799) == "");
  CHECK(fired(engine, 800) == "a:2");
}

TEST_CASE("a retry runs after its own delay, or earlier together with a new change") {
  tasks engine(500, 10);
  engine.submit_later("a", {{1}}, 0, 1000);
  CHECK(fired(engine, 999) == "");
  CHECK(fired(engine, 1000) == "a:1");
  // A retry within the window doesn't wait for the end of the window.
  engine.submit_later("a", {{2}}, 1000, 100);
  CHECK(fired(engine, 1100) == "a:2");
  // A change of an idle key doesn't wait for the retry.
  engine.submit_later("b", {{1}}, 2000, 10'000);
  engine.submit("b", {{2}}, 2001);
  CHECK(fired(engine, 2001) == "b:1,2");
  CHECK(fired(engine, 12'000) == "");
  // A later retry doesn't delay the pending task.
  engine.submit("c", {{1}}, 13'000);
  engine.submit_later("c", {{2}}, 13'000, 10'000);
  CHECK(fired(engine, 13'000) == "c:1,2");
  // An earlier retry makes the task run earlier.
  engine.submit_later("d", {{1}}, 14'000, 10'000);
  engine.submit_later("d", {{2}}, 14'000, 50);
  CHECK(engine.next_due_ms() <= 14'050);
  CHECK(fired(engine, 14'049) == "");
  CHECK(fired(engine, 14'050) == "d:1,2");
  CHECK(engine.pending() == 0);
}

TEST_CASE("at the limit, new keys are refused, but pending tasks can still be merged") {
  tasks engine(500, 2);
  CHECK(engine.submit("a", {{1}}, 0));
  CHECK(engine.submit_later("b", {{2}}, 0, 100));
  CHECK_FALSE(engine.submit("c", {{3}}, 0));
  CHECK_FALSE(engine.submit_later("c", {{3}}, 0, 0));
  CHECK(engine.submit("a", {{4}}, 0));
  CHECK(engine.pending() == 2);
  CHECK(fired(engine, 0) == "a:1,4");
  CHECK(engine.submit("c", {{5}}, 0));
  CHECK_FALSE(engine.submit("d", {{6}}, 0));
  CHECK_FALSE(engine.submit("a", {{7}}, 0)); // the window is open, but no task is pending
  CHECK(fired(engine, 100) == "b:2;c:5");
  tasks none(500, 0);
  CHECK_FALSE(none.submit("a", {{1}}, 0));
  CHECK_FALSE(none.next_due_ms());
}

TEST_CASE("without a window, every task runs immediately and nothing is stored") {
  tasks engine(0, 10);
  for (int now = 0; now < 10; ++now) {
    engine.submit("a", {{now}}, now);
    engine.submit("a", {{100 + now}}, now);
    CHECK(fired(engine, now) == "a:" + std::to_string(now) + "," + std::to_string(100 + now));
    CHECK_FALSE(engine.next_due_ms());
  }
}

TEST_CASE("no task is lost, early or split, compared with a simple list") {
  struct entry {
    bool pending = false;
    std::int64_t due = 0;
    std::int64_t quiet_from = 0;
    std::vector<int> changes;
  };
  for (unsigned seed = 1; seed <= 300; ++seed) {
    std::minstd_rand rng(seed);
    CAPTURE(seed);
    auto window = static_cast<std::int64_t>(rng() % 4 ? rng() % 600 : 0);
    auto bound = 1 + rng() % 12;
    tasks engine(window, bound);
    std::map<std::string, entry> model;
    std::set<int> accepted, seen;
    std::int64_t now = 0;
    std::size_t pending = 0;
    auto take = [&] {
      for (auto& [key, one] : engine.take_due(now)) {
        auto& x = model[key];
        REQUIRE(x.pending);
        REQUIRE(x.due <= now);
        REQUIRE(one.changes == x.changes);
        for (auto change : one.changes)
          REQUIRE(seen.insert(change).second);
        x = {false, 0, now + window, {}};
        --pending;
      }
      bool all_fired = true;
      for (auto& [key, x] : model)
        all_fired = all_fired && (!x.pending || x.due > now);
      REQUIRE(all_fired);
    };
    for (int change = 0; change < 200; ++change) {
      auto key = std::string(1, static_cast<char>('a' + rng() % 15));
      auto& x = model[key];
      bool later = rng() % 4 == 0;
      auto delay = static_cast<std::int64_t>(rng() % 1000);
      auto due = later ? now + delay : std::max(now, x.quiet_from);
      bool fits = x.pending || pending < bound;
      REQUIRE((later ? engine.submit_later(key, {{change}}, now, delay)
                     : engine.submit(key, {{change}}, now))
              == fits);
      if (fits) {
        accepted.insert(change);
        pending += x.pending ? 0 : 1;
        x.due = x.pending ? std::min(x.due, due) : due;
        x.pending = true;
        x.changes.push_back(change);
      }
      REQUIRE(engine.pending() == pending);
      // A caller that sleeps until `next_due_ms` misses nothing.
      auto first_due = std::numeric_limits<std::int64_t>::max();
      for (auto& [name, one] : model)
        if (one.pending)
          first_due = std::min(first_due, one.due);
      REQUIRE((pending == 0 || engine.next_due_ms().value_or(first_due + 1) <= first_due));
      if (rng() % 2)
        take();
      if (rng() % 2)
        now += static_cast<std::int64_t>(rng() % (rng() % 8 ? 50 : 2000));
    }
    // Without new tasks, all pending ones run, and then nothing is left.
    for (int steps = 0; engine.next_due_ms(); ++steps) {
      REQUIRE(steps < 1000);
      now = std::max(now, *engine.next_due_ms());
      take();
    }
    REQUIRE(engine.pending() == 0);
    REQUIRE(seen == accepted);
  }
}

TEST_CASE("tasks are moved, never copied") {
  struct move_only {
    std::unique_ptr<int> value;
    void merge(move_only&& newer) { *value += *newer.value; }
  };
  delay_tasks<int, move_only> engine(milliseconds(100), 10);
  engine.submit(1, {std::make_unique<int>(1)}, at(0));
  engine.submit(1, {std::make_unique<int>(2)}, at(0));
  auto due = engine.take_due(at(0));
  REQUIRE(due.size() == 1);
  CHECK(*due[0].second.value == 3);
}

// --- restarts ---

TEST_CASE("a failed actor restarts immediately, then after growing delays of up to 5 s") {
  restart_delay delay;
  std::int64_t now = 0;
  for (std::int64_t expected : {0, 50, 100, 200, 400, 800, 1600, 3200, 5000, 5000, 5000}) {
    CHECK(delay.next(at(now)).count() == expected);
    now += expected;
  }
  CHECK(delay.restarts() == 11);
  for (int i = 0; i < 1'000; ++i)
    CHECK(delay.next(at(now)).count() == 5000); // the delay must not overflow
}

TEST_CASE("the delay of restarts is reset after a minute without failures") {
  restart_delay delay;
  CHECK(delay.next(at(0)).count() == 0);
  CHECK(delay.next(at(60'000)).count() == 50);
  CHECK(delay.next(at(120'000)).count() == 100);
  CHECK(delay.next(at(180'001)).count() == 0);
  CHECK(delay.next(at(180'002)).count() == 50);
  CHECK(delay.restarts() == 5);
}

TEST_CASE("a loop of failures starts with the fourth, and ends a minute after the last") {
  restart_delay delay;
  for (int i = 0; i < 3; ++i)
    delay.next(at(i));
  CHECK(delay.loops_until() == never);
  delay.next(at(1'000));
  CHECK(delay.loops_until() == at(61'000));
  CHECK(delay.next(at(61'001)) == milliseconds(0));
  CHECK(delay.loops_until() == never);
}

TEST_SUITE_END();
