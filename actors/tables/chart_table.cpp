#include "actors/tables/chart_table.hpp"

#include <algorithm>

namespace nacre {

void chart_table::add(const chart_values& values, wall_time ends_at,
                      std::vector<request_rate> requests, std::size_t missed) {
  std::lock_guard guard(lock_);
  for (missed = std::min(missed, steps_max); missed > 0; --missed)
    steps_.emplace_back();
  steps_.push_back(values);
  while (steps_.size() > steps_max)
    steps_.pop_front();
  ends_at_ = ends_at;
  requests_ = std::move(requests);
}

chart_table::content chart_table::now() const {
  std::lock_guard guard(lock_);
  return {ends_at_, {std::from_range, steps_}, requests_};
}

} // namespace nacre
