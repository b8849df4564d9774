// The common time of nodes whose clocks have their own phases, rates and errors, over a long time.
#include <doctest/doctest.h>

#include <array>
#include <random>

#include "actors/cluster/member_clocks.hpp"
#include "tests/kit/deterministic.hpp"

TEST_SUITE_BEGIN("common time");

using namespace nacre;
using namespace nacre::test;
using namespace std::chrono_literals;

namespace {

struct machine {
  std::int64_t phase_us = 0;
  std::int64_t rate_ppm = 0;
  std::int64_t wall_error_us = 0;
  hybrid_clock common{};
  /// The wall clocks of all machines, minus its steady clock.
  std::array<milliseconds, 3> offsets{};

  steady_time steady(std::int64_t us) const {
    return at((us + us / 1'000 * rate_ppm / 1'000 + phase_us) / 1'000);
  }
  wall_time wall(std::int64_t us) const {
    return wall_at(1'700'000'000'000 + (us + wall_error_us) / 1'000);
  }
};

/// Plays what `distro_peer` and `membership` do with each heartbeat.
void send_heartbeat(std::array<machine, 3>& all, std::size_t from, std::int64_t us,
                    std::int64_t flight_us = 30) {
  auto told = all[from].common.told(all[from].steady(us));
  for (std::size_t i = 0; i < all.size(); ++i) {
    auto& x = all[i];
    auto now = x.steady(us + flight_us);
    if (i != from)
      x.common.observe(told, now);
    auto own = x.wall(us + flight_us);
    auto seen =
      i == from ? own : clock_of_peer(all[from].wall(us), x.common.age_of(told, now), own);
    x.offsets[from] = seen.time_since_epoch() - now.time_since_epoch();
    std::vector<wall_time> clocks;
    for (auto offset : x.offsets)
      clocks.emplace_back(now.time_since_epoch() + offset);
    follow_most(x.common, std::move(clocks), now);
  }
}

} // namespace

TEST_CASE("the common time stays with the correct clocks for a year") {
  constexpr std::int64_t days = is_long_run ? 365 : 1;
  constexpr std::int64_t seconds = days * 24 * 3'600;
  std::array<machine, 3> all{machine{0, 200, -200'000}, machine{333, 0, 300'000},
                             machine{666, -200}};
  std::mt19937_64 random(1);
  milliseconds largest{0};
  for (std::int64_t second = 1; second <= seconds; ++second) {
    if (second % 10'000 == 0) // the third clock is often wrong
      all[2].wall_error_us = (static_cast<std::int64_t>(random() % 3) - 1) * 600'000'000;
    auto us = second * 1'000'000;
    for (std::size_t i = 0; i < all.size(); ++i)
      send_heartbeat(all, i, us += static_cast<std::int64_t>(random() % 300'000));
    auto& x = all[static_cast<std::size_t>(second) % all.size()];
    auto time = hybrid_clock::time_of(x.common.now(x.steady(us + 100)));
    largest = std::max(largest, abs(time - all[1].wall(us)));
  }
  CHECK(to_ms(largest) < 1'000);
}

TEST_CASE(
  "with correct clocks, a removal yields to the registration that follows at another node") {
  std::array<machine, 3> all{machine{0}, machine{333}, machine{666}};
  std::mt19937_64 random(1);
  int lost = 0;
  for (std::int64_t second = 1; second <= 36'000; ++second) {
    auto us = second * 1'000'000;
    for (std::size_t i = 0; i < all.size(); ++i) {
      us += 20'000 + static_cast<std::int64_t>(random() % 250'000);
      send_heartbeat(all, i, us, 100 + static_cast<std::int64_t>(random() % 8'000));
    }
    us += 100'000;
    auto& first = all[static_cast<std::size_t>(second) % all.size()];
    auto& next = all[(static_cast<std::size_t>(second) + 1 + random() % 2) % all.size()];
    auto removal = first.common.yielding(first.steady(us), 0);
    lost += removal > next.common.next(next.steady(us + 1'000)) ? 1 : 0;
  }
  CHECK(lost == 0);
}

TEST_SUITE_END();
