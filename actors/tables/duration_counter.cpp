#include "actors/tables/duration_counter.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "actors/base/fetch_max.hpp"

namespace nacre {

namespace {

constexpr unsigned longest_bits = 40; // enough for twelve days in microseconds

std::uint64_t minute_of(steady_time now) {
  return static_cast<std::uint64_t>(
    std::chrono::duration_cast<std::chrono::minutes>(now.time_since_epoch()).count());
}

} // namespace

void duration_counter::add(std::chrono::nanoseconds took, steady_time now) {
  auto bucket = std::ranges::lower_bound(bounds, took) - bounds.begin();
  counts_[static_cast<std::size_t>(bucket)].fetch_add(1, std::memory_order_relaxed);
  sum_ns_.fetch_add(took.count(), std::memory_order_relaxed);
  auto us = std::chrono::duration_cast<std::chrono::microseconds>(took).count();
  auto minute = minute_of(now);
  fetch_max(longest_[minute % 2], (minute << longest_bits) + static_cast<std::uint64_t>(us));
}

duration_counter::counts_type duration_counter::counts() const {
  counts_type result{};
  std::ranges::copy(counts_, result.begin());
  return result;
}

std::chrono::microseconds duration_counter::recent_max(steady_time now) const {
  std::uint64_t longest = 0;
  for (auto& x : longest_)
    if (auto value = x.load(); (value >> longest_bits) + 1 >= minute_of(now))
      longest = std::max(longest, value & ((std::uint64_t(1) << longest_bits) - 1));
  return std::chrono::microseconds(longest);
}

std::optional<std::chrono::nanoseconds> quantile(const duration_counter::counts_type& counts,
                                                 double share) {
  using ns = std::chrono::nanoseconds;
  auto all = std::accumulate(counts.begin(), counts.end(), std::uint64_t{0});
  if (all == 0)
    return std::nullopt;
  auto left = share * static_cast<double>(all);
  auto lower = ns(0);
  for (std::size_t i = 0; i < duration_counter::bounds.size(); ++i) {
    auto upper = duration_counter::bounds[i];
    auto here = static_cast<double>(counts[i]);
    if (here > 0 && left <= here)
      return lower + ns(std::llround(static_cast<double>((upper - lower).count()) * left / here));
    left -= here;
    lower = upper;
  }
  return lower;
}

} // namespace nacre
