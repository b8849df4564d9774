#include "actors/tables/cluster_times.hpp"

#include <algorithm>

namespace nacre {

void cluster_times::set(const shared_text& cluster, wall_time now) {
  constexpr std::size_t clusters_max = 32;
  auto known = std::ranges::find_if(times_, [&](auto& x) { return x.first == cluster; });
  if (known != times_.end())
    times_.erase(known);
  else if (times_.size() == clusters_max)
    times_.pop_back();
  times_.emplace(times_.begin(), cluster, now);
}

bool cluster_times::is_at(const shared_text& cluster, wall_time time) const {
  return std::ranges::any_of(times_,
                             [&](auto& x) { return x.first == cluster && x.second == time; });
}

std::optional<wall_time> cluster_times::latest_of(std::span<const std::string_view> wanted) const {
  for (auto& [name, time] : times_)
    if (wanted.empty() || std::ranges::contains(wanted, std::string_view(name)))
      return time;
  return std::nullopt;
}

} // namespace nacre
