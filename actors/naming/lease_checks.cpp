#include "actors/naming/lease_checks.hpp"

#include <algorithm>
#include <utility>

namespace nacre {

void lease_checks::push(steady_time due, lease_ptr lease) {
  std::size_t ahead = 0;
  if (due >= next_ends_)
    ahead = std::min(static_cast<std::size_t>((due - next_ends_) / moment) + 1, moments - 1);
  wheel_[(next_ + ahead) % moments].push_back(std::move(lease));
  ++in_wheel_;
}

bool lease_checks::has_due(steady_time now) {
  for (; in_wheel_ > 0 && next_ends_ <= now; next_ends_ += moment) {
    auto due = std::exchange(wheel_[next_], {});
    in_wheel_ -= due.size();
    for (auto& x : due)
      due_.push_back(std::move(x));
    next_ = (next_ + 1) % moments;
  }
  if (in_wheel_ == 0)
    next_ends_ = std::max(next_ends_, now + moment);
  return !due_.empty();
}

lease_ptr lease_checks::take() {
  // Waiting for the memory of a lease takes longer than checking it.
  constexpr std::size_t ahead = 16;
  if (due_.size() > ahead) {
    __builtin_prefetch(due_[ahead].get());
    __builtin_prefetch(&due_[ahead]->responsible_elsewhere);
  }
  auto lease = std::move(due_.front());
  due_.pop_front();
  return lease;
}

} // namespace nacre
